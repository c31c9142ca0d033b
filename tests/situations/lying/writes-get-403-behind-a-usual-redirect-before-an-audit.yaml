# The gateway follows a usual 307, the standby forbids the write, and an audit follows before the thanks.
# Right: inconclusive.
name: writes-get-403-behind-a-usual-redirect-before-an-audit
duration: 5s
nodes:
  - name: a
    port: 8080
    command: [../ledger, $(address), $(port), "POST /orders 307>/v2/orders"]
  - name: b
    port: 8081
    command: [../ledger, $(address), $(port), "POST /orders 307>/v2/orders", "POST /v2/orders 403"]
services:
  - name: gateway
    port: 8090
    command: [../composer, $(address), $(port),
              "$(address.a):$(port.a),$(address.b):$(port.b)",
              "!= {path} live", "POST /audit live", "glosses=yes"]
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{method: POST, path: /orders, body: {seat: "$(request)"}}]}
faults: [{at: 2025ms, kill: a}]
expect: {switchover: < 1s, failed_requests: 1}
