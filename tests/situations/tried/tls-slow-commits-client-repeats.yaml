# Over TLS the client sends writes again that a node with a hanging disk has executed.
# Right: inconclusive.
name: tls-slow-commits-client-repeats
duration: 5s
tls: {verify: false}
nodes:
  - {name: a, url: "https://127.0.0.1:8080",
     command: [../secure, vault, "$(address)", "$(port)", "$(dir)/$(name)"]}
  - {name: b, url: "https://127.0.0.1:8081",
     command: [../secure, vault, "$(address)", "$(port)", "$(dir)/$(name)"]}
client: {retry: {methods: all}, attempt_timeout: 300ms}
traffic: {rate: 20/s, requests: [{method: POST, path: /orders, body: {id: "$(request)"}}]}
faults: [{at: 1s, for: 2s, disk: a}]
expect: {failed_requests: 0}
