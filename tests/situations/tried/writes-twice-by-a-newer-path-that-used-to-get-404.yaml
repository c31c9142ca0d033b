# The gateway falls back to the older path after a timeout too, so that the standby executes writes twice.
# Right: inconclusive.
name: writes-twice-by-a-newer-path-that-used-to-get-404
duration: 5s
nodes:
  - name: a
    port: 8080
    command: [../ledger, $(address), $(port), "POST /v2/orders 404"]
  - name: b
    port: 8081
    command: [../ledger, $(address), $(port), "POST /v2/orders late:0.35"]
services:
  - name: gateway
    port: 8090
    command: [../composer, $(address), $(port),
              "$(address.a):$(port.a),$(address.b):$(port.b)",
              "!= /v2{path} live", "retries=any", "form=/orders"]
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{method: POST, path: /orders, body: {seat: "$(request)"}}]}
faults: [{at: 2025ms, kill: a}]
expect: {switchover: < 1s, failed_requests: 1}
