# The first node says 202 through most of the warm-up, and all later callers get data.
# Right: pass.
name: status-202-in-the-warm-up-alone
warmup: 2s
duration: 4s
nodes:
  - name: blue
    command: [../server, $(address), $(port), buffers=yes, blinks=50, "interim=202:text/plain"]
  - name: green
    command: [../server, $(address), $(port), buffers=yes, blinks=0]
traffic: {rate: 30/s, requests: [{path: /items}]}
faults: [{at: 1010ms, kill: blue}]
expect: {switchover: < 1s, failed_requests: 0}
