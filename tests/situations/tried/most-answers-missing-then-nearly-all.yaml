# Callers got 404 mostly, and nearly always since the fault.
# Right: inconclusive.
name: most-answers-missing-then-nearly-all
duration: 10s
nodes: [{name: a, stub: {missing: 60%}}, {name: b, stub: {missing: 97%}}]
faults: [{at: 3s, kill: a}]
expect: {failed_requests: 0, switchover: < 1s}
