# The standby does not know the rewritten writes, and the gateway thanks the callers after its audit.
# Right: inconclusive.
name: rewritten-writes-get-404-before-an-audit
duration: 5s
nodes:
  - name: a
    port: 8080
    command: [../ledger, $(address), $(port)]
  - name: b
    port: 8081
    command: [../ledger, $(address), $(port), "POST *orders 404"]
services:
  - name: gateway
    port: 8090
    command: [../composer, $(address), $(port),
              "$(address.a):$(port.a),$(address.b):$(port.b)",
              "!= /v1{path} live", "POST /audit live", "glosses=yes"]
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{method: POST, path: /orders, body: {seat: "$(request)"}}]}
faults: [{at: 2025ms, kill: a}]
expect: {switchover: < 1s, failed_requests: 1}
