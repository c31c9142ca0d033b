# The standby lacks over a fifth of the data. Only twenty answers came before the kill.
# Right: inconclusive.
name: status-every-fourth-missing-after-a-short-past
warmup: 0s
duration: 32s
nodes: [{name: blue}, {name: green, stub: {missing: 22%}}]
traffic: {rate: 10/s, requests: [{path: /api/providers}]}
faults: [{at: 2s, kill: blue}]
expect: {failed_requests: 0, switchover: < 1s}
