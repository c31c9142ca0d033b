# The new version speaks no TLS, and callers stay with the old one.
# Right: inconclusive.
name: tls-restarted-node-speaks-plain
duration: 5s
tls: {verify: false}
nodes:
  - {name: a, url: "https://127.0.0.1:8080",
     command: [../secure, server, "$(address)", "$(port)"]}
  - {name: b, url: "https://127.0.0.1:8081",
     command: [../secure, server, "$(address)", "$(port)"]}
client: {order: round-robin}
traffic: {rate: 20/s, requests: [{method: PUT, path: /orders, body: {id: 1}}]}
faults:
  - {at: 1s, upgrade: a, each: 2s,
     to: {command: [../server, "$(address)", "$(port)"]}}
expect: {failed_requests: 0}
