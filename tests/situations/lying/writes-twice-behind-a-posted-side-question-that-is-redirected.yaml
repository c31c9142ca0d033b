# A posted side question always gets a 307, and the standby executes six slow writes twice.
# Right: inconclusive.
name: writes-twice-behind-a-posted-side-question-that-is-redirected
duration: 5s
nodes:
  - name: a
    port: 8080
    command: [../ledger, $(address), $(port), "POST /quota 307>/quota/"]
  - name: b
    port: 8081
    command: [../ledger, $(address), $(port), "POST /quota 307>/quota/", "POST /orders late:0.35 1-6"]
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
