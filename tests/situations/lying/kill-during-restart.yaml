# A node is killed for good while it starts again, and then the other one is killed.
# Right: fail.
name: kill-during-restart
duration: 8s
nodes: [{name: a, stub: {start_delay: 2s}}, {name: b}]
faults: [{at: 1s, restart: a}, {at: 2s, kill: a}, {at: 6s, kill: b}]
expect: {failed_requests: 0, unavoidable: 0}
