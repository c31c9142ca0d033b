# The standby knows no items, and `successes` only asks that there was traffic.
# Right: inconclusive.
name: status-404-for-good-beside-a-token-floor
duration: 4s
nodes: [{name: blue, stub: {routes: [{get: /items, body: [{id: 1}]}]}}, {name: green}]
traffic: {requests: [{path: /items}]}
faults: [{at: 1s, kill: blue}]
expect: {failed_requests: 0, successes: at least 1}
