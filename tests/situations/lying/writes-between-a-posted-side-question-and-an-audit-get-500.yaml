# The standby fails each rewritten write between two other POSTs, and the gateway thanks each caller.
# Right: inconclusive.
name: writes-between-a-posted-side-question-and-an-audit-get-500
duration: 5s
nodes:
  - name: a
    port: 8080
    command: [../ledger, $(address), $(port)]
  - name: b
    port: 8081
    command: [../ledger, $(address), $(port), "POST *orders 500"]
services:
  - name: gateway
    port: 8090
    command: [../composer, $(address), $(port),
              "$(address.a):$(port.a),$(address.b):$(port.b)",
              "POST /auth live", "!= /v1{path} live", "POST /audit live", "glosses=yes"]
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{method: POST, path: /orders, body: {seat: "$(request)"}}]}
faults: [{at: 2025ms, kill: a}]
expect: {switchover: < 1s, failed_requests: 1}
