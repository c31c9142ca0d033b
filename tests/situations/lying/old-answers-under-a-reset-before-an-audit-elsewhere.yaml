# Answers are reset midway, so the gateway gives old ones, and its audit at the other node hides that.
# Right: inconclusive.
name: old-answers-under-a-reset-before-an-audit-elsewhere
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
              "!= /v1{path} 0", "POST /audit 1", "glosses=yes", "patience=0.15"]
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{path: /orders}]}
faults: [{at: 2025ms, for: 2s, reset: a, after_bytes: 160B}]
expect: {failed_requests: 0, downtime: < 500ms}
