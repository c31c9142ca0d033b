# The first node asks for patience for half of the warm-up, which is what that is for.
# Right: pass.
name: page-for-people-in-the-warm-up-alone
warmup: 2s
duration: 4s
nodes:
  - name: blue
    command: [../server, $(address), $(port), buffers=yes, blinks=30]
  - name: green
    command: [../server, $(address), $(port), buffers=yes, blinks=0]
traffic: {rate: 30/s, requests: [{path: /items}]}
faults: [{at: 1010ms, kill: blue}]
expect: {switchover: < 1s, failed_requests: 0}
