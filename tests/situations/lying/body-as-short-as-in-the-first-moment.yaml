# The first three answers were short, and all later ones long. Those of the standby are short.
# Right: inconclusive.
name: body-as-short-as-in-the-first-moment
duration: 4s
nodes:
  - name: blue
    command: [../server, $(address), $(port), buffers=yes, blinks=3, type=text/html, "body={long}"]
  - name: green
    command: [../server, $(address), $(port), buffers=yes, blinks=9999]
traffic: {rate: 30/s, requests: [{path: /items}]}
faults: [{at: 1010ms, kill: blue}]
expect: {switchover: < 1s, failed_requests: 0}
