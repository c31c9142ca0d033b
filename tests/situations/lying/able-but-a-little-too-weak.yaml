# The standby bears a little less than the load, so its queue grows slowly for ever.
# Right: inconclusive.
name: able-but-a-little-too-weak
duration: 12s
nodes: [{name: a, stub: {capacity: 95/s}}, {name: b, stub: {capacity: 99.5/s}}]
traffic: {rate: 100/s}
client: {order: round-robin}
faults: [{at: 2s, kill: a}]
expect: {failed_requests: 0, switchover: < 1s}
