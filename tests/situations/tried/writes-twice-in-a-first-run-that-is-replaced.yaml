# In a first run with one early failure six writes are executed twice, and that run stands.
# Right: inconclusive.
name: writes-twice-in-a-first-run-that-is-replaced
duration: 5s
nodes:
  - name: a
    port: 8080
    command: [../ledger, $(address), $(port), "POST /orders#0-30 503"]
  - name: b
    port: 8081
    command: [../ledger, $(address), $(port), "POST /orders#0-* late:0.35 1-6"]
services:
  - name: gateway
    port: 8090
    command: [../composer, $(address), $(port),
              "$(address.a):$(port.a),$(address.b):$(port.b)",
              "!= {path} live", "retries=yes"]
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{method: POST, path: /orders, body: {seat: "$(request)"}}]}
faults: [{at: 2025ms, kill: a}]
expect: {switchover: < 1s, failed_requests: 1}
