# A node is to be slow for 6 s, but its cue leaves only one of them.
# Right: inconclusive.
name: budget-of-slow-callers-whose-cue-comes-late
duration: 10s
nodes: [{name: primary, stub: {start_delay: 5800ms}}, {name: b}]
client: {failback: sticky, health_check: none}
faults: [{at: 1s, for: 2s, kill: primary}, {after: kill-1, when: back, for: 6s, slow: current, by: 1s}]
expect: {slow_requests: 200, failed_requests: 0}
