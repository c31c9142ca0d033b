# Two names leave one node, and writes follow only after up to 3 s.
# Right: inconclusive.
name: presence-names-that-writes-both-follow-late
duration: 6s
warmup: 0s
names: {a.local: old, b.local: old}
nodes:
  - {name: old, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: new, port: 8080, command: [../server, "$(address)", "$(port)"]}
services:
  - {name: front, port: 8090, command: [../balancer, "$(address)", "$(port)", "a.local:8080", "b.local:8080",
     spreads, lags]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{path: /seats}, {method: POST, path: /kept, body: {id: 1}}]}
faults: [{at: 500ms, name: a.local, to: new}, {at: 500ms, name: b.local, to: new}]
expect: {failed_requests: 0, switchover: < 1s}
