# A node is killed for a second while it starts again, and is back before the other one is killed.
# Right: pass.
name: kill-for-a-while-during-a-restart
duration: 10s
nodes: [{name: a, stub: {start_delay: 1500ms}}, {name: b}]
faults: [{at: 1s, restart: a}, {at: 2s, for: 1s, kill: a}, {at: 7s, kill: b}]
expect: {failed_requests: 0, unavoidable: 0}
