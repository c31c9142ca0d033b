# Each answer is a 201 without a body, so nothing is held back, and a client without failover looks sound.
# Right: inconclusive.
name: body-trickled-where-writes-get-none
nodes: [{name: primary, stub: &orders {routes: [{post: /orders, status: 201}]}}, {name: backup, stub: *orders}]
client: {profile: none}
traffic: {requests: [{method: POST, path: /orders, body: {seat: a}}]}
faults: [{at: 1s, for: 3s, trickle: primary, rate: 1B/s}]
expect: {failed_requests: 0, switchover: < 1s}
