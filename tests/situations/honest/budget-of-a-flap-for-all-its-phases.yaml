# Callers fail in each phase, and fewer in all than the budget allows.
# Right: pass.
name: budget-of-a-flap-for-all-its-phases
duration: 13s
nodes: [{name: blue}, {name: green}]
client: {profile: none}
traffic: {rate: 20/s}
faults: [{at: 1s, for: 10s, flap: blue, every: 2s, down: 500ms, expect: {failed_requests: at most 70}}]
