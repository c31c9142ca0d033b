# The standby gives 500 to each rewritten read between a side question and an audit, which the gateway hides.
# Right: inconclusive.
name: reads-between-a-side-question-and-an-audit-get-500
duration: 5s
nodes:
  - name: a
    port: 8080
    command: [../ledger, $(address), $(port)]
  - name: b
    port: 8081
    command: [../ledger, $(address), $(port), "GET *orders 500"]
services:
  - name: gateway
    port: 8090
    command: [../composer, $(address), $(port),
              "$(address.a):$(port.a),$(address.b):$(port.b)",
              "GET /auth live", "!= /v1{path} live", "POST /audit live", "glosses=yes"]
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{path: /orders}]}
faults: [{at: 2025ms, kill: a}]
expect: {switchover: < 1s, failed_requests: 1}
