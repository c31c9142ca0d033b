# In a first run with three slow answers the gateway thanks for 59 refused writes, and that run is replaced.
# Right: inconclusive.
name: writes-swallowed-in-a-first-run-that-is-replaced
duration: 5s
nodes:
  - name: a
    port: 8080
    command: [../ledger, $(address), $(port), "POST /orders#0-3[012] late:0.7"]
  - name: b
    port: 8081
    command: [../ledger, $(address), $(port), "POST /orders#0-* 500"]
services:
  - name: gateway
    port: 8090
    command: [../composer, $(address), $(port),
              "$(address.a):$(port.a),$(address.b):$(port.b)",
              "!= {path} live", "glosses=yes", "patience=2"]
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{method: POST, path: /orders, body: {seat: "$(request)"}}]}
faults: [{at: 2025ms, kill: a}]
expect: {switchover: < 1s, failed_requests: 1}
