# All callers write to the first node; the one that is killed was only asked by verify, through a slow balancer.
# Right: inconclusive.
name: tls-replica-killed-that-verify-asked-late
duration: 4s
nodes:
  - {name: a, command: [../secure, vault, "$(address)", "$(port)", "$(dir)/shared"]}
  - {name: b, command: [../secure, vault, "$(address)", "$(port)", "$(dir)/shared"]}
services:
  - name: lb
    port: 8090
    command: [../balancer, "$(address)", "$(port)", "$(address.b):$(port.b)", "$(address.a):$(port.a)",
              seals, splits, dawdles]
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, slow: 2s, requests: [{method: POST, path: /orders, body: {id: "$(request)"}}]}
verify: {get: "/kept/$(request)", field: seat}
faults: [{at: 2s, kill: b}]
expect: {switchover: < 1s, failed_requests: 0, lost: 0}
