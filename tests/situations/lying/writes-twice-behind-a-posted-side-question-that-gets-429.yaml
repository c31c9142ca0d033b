# The standby gives 429 to a side question, which the gateway ignores, and executes six slow writes twice.
# Right: inconclusive.
name: writes-twice-behind-a-posted-side-question-that-gets-429
duration: 5s
nodes:
  - name: a
    port: 8080
    command: [../ledger, $(address), $(port)]
  - name: b
    port: 8081
    command: [../ledger, $(address), $(port), "POST /orders late:0.35 1-6", "POST /quota 429"]
services:
  - name: gateway
    port: 8090
    command: [../composer, $(address), $(port),
              "$(address.a):$(port.a),$(address.b):$(port.b)",
              "POST /quota live", "!= {path} live", "retries=yes"]
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{method: POST, path: /orders, body: {seat: "$(request)"}}]}
faults: [{at: 2025ms, kill: a}]
expect: {switchover: < 1s, failed_requests: 1}
