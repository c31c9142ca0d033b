# A site turns from its pages to errors with 200 in the warm-up, and so does its standby.
# Right: inconclusive.
name: body-of-errors-since-the-warm-up
warmup: 2s
duration: 4s
nodes:
  - name: blue
    command: [../server, $(address), $(port), buffers=yes, blinks=50, 'body={"error": "no database"}']
  - name: green
    command: [../server, $(address), $(port), buffers=yes, 'body={"error": "no database"}']
traffic: {rate: 30/s, requests: [{path: /items}]}
faults: [{at: 1010ms, kill: blue}]
expect: {switchover: < 1s, failed_requests: 0}
