# After a kill the standby says 503 for good, beside 10 ms of delay for the whole run.
# Right: inconclusive.
name: kill-sticks-backdrop-for
duration: 6s
nodes:
  - {name: a, command: [../moody, $(address), $(port), conf=$(dir)/a]}
  - {name: b, command: [../moody, $(address), $(port), conf=$(dir)/b, "status=503"]}
traffic: {rate: 10/s, requests: [{path: /items}]}
faults: [{at: 0s, for: 6s, delay: all, by: 10ms}, {at: 1s, kill: a}]
expect: {failed_requests: at most 80}
