# Reads always fall back to an older path, which gets 500 at the standby, and an audit follows the excuse.
# Right: inconclusive.
name: reads-get-500-behind-a-usual-404-before-an-audit
duration: 5s
nodes:
  - name: a
    port: 8080
    command: [../ledger, $(address), $(port), "GET /orders 404"]
  - name: b
    port: 8081
    command: [../ledger, $(address), $(port), "GET /orders 404", "GET /v1/orders 500"]
services:
  - name: gateway
    port: 8090
    command: [../composer, $(address), $(port),
              "$(address.a):$(port.a),$(address.b):$(port.b)",
              "!= {path} live", "POST /audit live", "retries=any", "form=/v1/orders", "glosses=yes"]
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{path: /orders}]}
faults: [{at: 2025ms, kill: a}]
expect: {switchover: < 1s, failed_requests: 1}
