# The client asks the quickest node, and the other one is killed.
# Right: inconclusive.
name: presence-of-a-node-too-slow-to-be-chosen
duration: 6s
nodes: [{name: near}, {name: far, stub: {latency: 100ms}}]
client: {order: least-latency, retry: {attempts: 1}, health_check: none}
faults: [{at: 2s, for: 3s, kill: far}]
expect: {switchover: < 1s, failed_requests: 0}
