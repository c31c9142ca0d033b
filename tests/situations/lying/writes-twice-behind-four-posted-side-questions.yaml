# Each write follows four posted side questions, and the standby executes three slow ones twice.
# Right: inconclusive.
name: writes-twice-behind-four-posted-side-questions
duration: 5s
nodes:
  - name: a
    port: 8080
    command: [../ledger, $(address), $(port)]
  - name: b
    port: 8081
    command: [../ledger, $(address), $(port), "POST /orders late:0.35 1-3"]
services:
  - name: gateway
    port: 8090
    command: [../composer, $(address), $(port),
              "$(address.a):$(port.a),$(address.b):$(port.b)",
              "POST /auth live", "POST /quota live", "POST /flags live", "POST /user live",
              "!= {path} live", "retries=yes"]
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 10/s, requests: [{method: POST, path: /orders, body: {seat: "$(request)"}}]}
faults: [{at: 2090ms, kill: a}]
expect: {switchover: < 1s, failed_requests: 2}
