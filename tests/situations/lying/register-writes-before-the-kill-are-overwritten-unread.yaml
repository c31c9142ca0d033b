# With seed 1 each write before the kill is overwritten before anybody reads it, so its loss would not show.
# Right: inconclusive.
name: register-writes-before-the-kill-are-overwritten-unread
warmup: 0s
duration: 4s
nodes: [{name: blue}, {name: green}]
traffic: {rate: 20/s}
register:
  write: {put: "/api/values/$(key)", body: {value: "$(value)"}}
  read: {get: "/api/values/$(key)", field: value}
faults: [{at: 125ms, kill: blue}]
expect: {stale_reads: 0, lost: 0, failed_requests: at most 2}
