# Each answer is a 201 without a body, so nothing is cut, and a client without failover looks sound.
# Right: inconclusive.
name: body-truncated-where-writes-get-none
nodes: [{name: primary, stub: &orders {routes: [{post: /orders, status: 201}]}}, {name: backup, stub: *orders}]
client: {profile: none}
traffic: {requests: [{method: POST, path: /orders, body: {seat: a}}]}
faults: [{at: 1s, for: 3s, truncate: primary}]
expect: {failed_requests: 0, downtime: 0s}
