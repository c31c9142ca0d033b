# There is one seat. After the warm-up each write is refused, so the standby is never seen to take one.
# Right: inconclusive.
name: writes-of-which-only-the-very-first-is-taken
duration: 4s
nodes:
  - name: blue
    command: [../server, $(address), $(port), buffers=yes, sells=1]
  - name: green
    command: [../server, $(address), $(port), buffers=yes, sells=0]
traffic: {rate: 30/s, requests: [{path: /items}, {method: POST, path: /seats, body: {id: $(request), seat: a}}]}
faults: [{at: 1010ms, kill: blue}]
expect: {switchover: < 1s, failed_requests: at most 2}
