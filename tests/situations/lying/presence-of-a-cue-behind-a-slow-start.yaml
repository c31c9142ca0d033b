# A node is back so late that the fault which waits for it cannot be judged.
# Right: inconclusive.
name: presence-of-a-cue-behind-a-slow-start
duration: 8s
nodes: [{name: a, stub: {start_delay: 3500ms}},{name: b},{name: c}]
client: {order: round-robin, health_check: none, failover_on: [connect, reset]}
faults:
- {at: 1s, for: 3s, kill: a}
- {after: kill-1, when: back, gray: b}
expect: {failed_requests: 30}
