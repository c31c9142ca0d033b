# The first three answers were short, and all later ones are long.
# Right: pass.
name: body-that-was-short-in-the-first-moment
duration: 4s
nodes:
  - name: blue
    command: [../server, $(address), $(port), buffers=yes, blinks=3, type=text/html, "body={long}"]
  - name: green
    command: [../server, $(address), $(port), buffers=yes, type=text/html, "body={long}"]
traffic: {rate: 30/s, requests: [{path: /items}]}
faults: [{at: 1010ms, kill: blue}]
expect: {switchover: < 1s, failed_requests: 0}
