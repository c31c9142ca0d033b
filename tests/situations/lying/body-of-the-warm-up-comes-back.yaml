# The first node asks for patience through most of the warm-up. The standby does for good.
# Right: inconclusive.
name: body-of-the-warm-up-comes-back
warmup: 2s
duration: 4s
nodes:
  - name: blue
    command: [../server, $(address), $(port), buffers=yes, blinks=50, "interim=200:text/plain"]
  - name: green
    command: [../server, $(address), $(port), buffers=yes, blinks=9999, "interim=200:text/plain"]
traffic: {rate: 30/s, requests: [{path: /items}]}
faults: [{at: 1010ms, kill: blue}]
expect: {switchover: < 1s, failed_requests: 0}
