# Dark time of one path does not excuse the waits of another.
# Right: fail.
name: dark-path-excuses-no-other
seed: 1
duration: 8s
nodes: [{name: a}, {name: b}]
client: {order: round-robin}
traffic: {rate: 50/s, requests: [{method: HEAD, path: /api/providers, weight: 9},{path: /api/raft/status}]}
faults:
  - {at: 1s, respond: b, status: 503, path: /api/raft/status}
  - {at: 3s, for: 3s, pause: a}
expect: {worst_latency: < 1s, slow_requests: 0, failed_requests: 0, success_ratio: 90%}
