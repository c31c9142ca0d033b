# The audit after each write always gets a 307, and the standby executes six slow writes twice.
# Right: inconclusive.
name: writes-twice-before-an-audit-that-is-redirected
duration: 5s
nodes:
  - name: a
    port: 8080
    command: [../ledger, $(address), $(port), "POST /audit 307>/audit/"]
  - name: b
    port: 8081
    command: [../ledger, $(address), $(port), "POST /audit 307>/audit/", "POST /orders late:0.35 1-6"]
services:
  - name: gateway
    port: 8090
    command: [../composer, $(address), $(port),
              "$(address.a):$(port.a),$(address.b):$(port.b)",
              "!= {path} live", "POST /audit live", "retries=yes"]
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{method: POST, path: /orders, body: {seat: "$(request)"}}]}
faults: [{at: 2025ms, kill: a}]
expect: {switchover: < 1s, failed_requests: 1}
