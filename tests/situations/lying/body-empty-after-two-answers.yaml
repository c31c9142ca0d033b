# The standby gives an empty list, and only two answers came before the kill.
# Right: inconclusive.
name: body-empty-after-two-answers
warmup: 0s
nodes: [{name: a}, {name: b, stub: {routes: [{get: /api/providers, body: []}]}}]
faults: [{at: 1s, kill: a}]
traffic: {rate: 2/s, requests: [{path: /api/providers}]}
expect: {failed_requests: 0}
