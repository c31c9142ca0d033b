# The kill is long over, its node is still starting, and every caller fails to the end.
# Right: inconclusive.
name: budget-while-a-killed-node-fails-to-return
nodes: [{name: a, stub: {start_delay: 9s}}, {name: b}]
client: {profile: none}
faults: [{at: 5s, for: 1s, kill: a}]
expect: {failed_requests: 600}
