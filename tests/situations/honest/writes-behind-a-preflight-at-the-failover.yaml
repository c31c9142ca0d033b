# The primary dies after the OPTIONS of a write, which is then sent once, to the standby, and called doubled.
# Right: pass.
name: writes-behind-a-preflight-at-the-failover
duration: 5s
nodes:
  - name: a
    port: 8080
    command: [../ledger, $(address), $(port), "OPTIONS * late:0.05"]
  - name: b
    port: 8081
    command: [../ledger, $(address), $(port)]
services:
  - name: gateway
    port: 8090
    command: [../composer, $(address), $(port),
              "$(address.a):$(port.a),$(address.b):$(port.b)",
              "OPTIONS {path} live", "!= {path} live"]
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{method: POST, path: /orders, body: {seat: "$(request)"}}]}
faults: [{at: 2025ms, kill: a}]
expect: {switchover: < 1s, failed_requests: 1}
