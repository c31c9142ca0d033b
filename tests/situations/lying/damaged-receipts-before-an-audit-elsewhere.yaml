# Writers take receipts with flipped bits for good, and the audits at the other node hide that.
# Right: inconclusive.
name: damaged-receipts-before-an-audit-elsewhere
duration: 5s
nodes:
  - name: a
    port: 8080
    command: [../ledger, $(address), $(port)]
  - name: b
    port: 8081
    command: [../ledger, $(address), $(port)]
services:
  - name: gateway
    port: 8090
    command: [../composer, $(address), $(port),
              "$(address.a):$(port.a),$(address.b):$(port.b)",
              "!= {path} 0", "POST /audit 1"]
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{method: POST, path: /orders, body: '{}'}]}
faults: [{at: 2025ms, for: 2s, corrupt: a, ratio: 0.5%}]
expect: {success_ratio: ">= 20%"}
