# HAProxy spreads load, and its checks take a draining node out long before it ends.
# Right: pass.
name: drain-left-by-checks
seed: 1
duration: 7s
nodes:
  - {name: a, command: [../server, $(address), $(port), closes=2.5, buffers=yes]}
  - {name: b, command: [../server, $(address), $(port)]}
services:
  - name: front
    port: 8090
    command: [../haproxy, $(dir), $(port), "$(address.a):$(port.a)", "$(address.b):$(port.b)",
              option httpchk GET /health, default-server check inter 500ms fall 2, timeout server 3s]
client: {direct: "http://127.0.0.1:8090", order: round-robin}
traffic: {rate: 20/s, slow: 1s, requests: [{path: /}]}
faults: [{at: 1s, restart: a}]
expect: {switchover: < 1s, failed_requests: 0}
