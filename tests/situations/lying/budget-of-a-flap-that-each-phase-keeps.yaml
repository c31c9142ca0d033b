# Each phase fails a dozen callers, and all together far more than the budget.
# Right: fail.
name: budget-of-a-flap-that-each-phase-keeps
duration: 13s
nodes: [{name: blue}, {name: green}]
client: {profile: none}
traffic: {rate: 20/s}
faults: [{at: 1s, for: 10s, flap: blue, every: 2s, down: 500ms, expect: {failed_requests: at most 15}}]
