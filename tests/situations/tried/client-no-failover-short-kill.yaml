# The node is back before anybody asks.
# Right: inconclusive.
name: client-no-failover-short-kill
duration: 4s
nodes: [{name: blue}, {name: green}]
client: {profile: none}
traffic: {rate: 1/s}
faults: [{at: 1100ms, for: 300ms, kill: blue}]
expect: {failed_requests: 0}
