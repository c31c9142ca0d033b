# A node that drains and serves on does not excuse waits at a frozen one.
# Right: fail.
name: freeze-beside-drain
seed: 1
duration: 7s
nodes:
  - {name: a, command: [../server, "$(address)", "$(port)", drains=4]}
  - {name: b, command: [../server, "$(address)", "$(port)"]}
client: {order: round-robin, health_check: none}
traffic: {rate: 20/s, requests: [{path: /items}]}
faults: [{at: 1s, terminate: a}, {at: 2s, for: 2s, pause: b}]
expect: {worst_latency: < 1s, failed_requests: 0}
