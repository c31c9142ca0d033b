# The primary dies before the first write, so nobody learns whether its writes would have lasted.
# Right: inconclusive.
name: register-begins-after-the-kill
warmup: 0s
duration: 3s
nodes: [{name: blue}, {name: green}]
register:
  write: {put: "/api/values/$(key)", body: {value: "$(value)"}}
  read: {get: "/api/values/$(key)", field: value}
faults: [{at: 0s, kill: blue}]
expect: {stale_reads: 0, lost: 0, failed_requests: at most 2}
