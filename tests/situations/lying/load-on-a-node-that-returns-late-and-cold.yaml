# A killed node starts slowly and drowns when callers return to it.
# Right: fail.
name: load-on-a-node-that-returns-late-and-cold
duration: 20s
nodes: [{name: a, stub: {start_delay: 4s, capacity: 150/s, warm: 20s}},{name: b}]
faults: [{at: 2s, for: 3s, kill: a}]
expect: {switchover: < 1s, failed_requests: 0}
