# The kill cuts four receipts, the gateway ends them properly, and its audits at the standby hide that.
# Right: inconclusive.
name: half-receipts-in-chunks-before-an-audit
duration: 5s
nodes:
  - name: a
    port: 8080
    command: [../ledger, $(address), $(port), "POST /orders chunks"]
  - name: b
    port: 8081
    command: [../ledger, $(address), $(port), "POST /orders chunks"]
services:
  - name: gateway
    port: 8090
    command: [../composer, $(address), $(port),
              "$(address.a):$(port.a),$(address.b):$(port.b)",
              "!= {path} live", "POST /audit 1", "halves=yes"]
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{method: POST, path: /orders, body: '{}'}]}
faults: [{at: 2025ms, kill: a}]
expect: {failed_requests: 0}
