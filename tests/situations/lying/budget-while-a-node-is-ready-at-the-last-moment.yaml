# The kill is long over, its node is ready just before the end, and callers fail at another.
# Right: inconclusive.
name: budget-while-a-node-is-ready-at-the-last-moment
nodes: [{name: a}, {name: b, stub: {start_delay: 3500ms}}, {name: c}]
client: {profile: none}
faults: [{at: 5s, for: 1s, kill: b}, {at: 5s, kill: a}]
expect: {failed_requests: 600}
