# The standby executes no write but says 301, and the gateway gets the page that used to follow a 303.
# Right: inconclusive.
name: writes-get-301-to-the-page-that-used-to-follow-them
duration: 5s
nodes:
  - name: a
    port: 8080
    command: [../ledger, $(address), $(port), "POST /orders +303>/orders"]
  - name: b
    port: 8081
    command: [../ledger, $(address), $(port), "POST /orders 301>/orders"]
services:
  - name: gateway
    port: 8090
    command: [../composer, $(address), $(port),
              "$(address.a):$(port.a),$(address.b):$(port.b)",
              "!= {path} live"]
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{method: POST, path: /orders, body: {seat: "$(request)"}}]}
faults: [{at: 2025ms, kill: a}]
expect: {switchover: < 1s, failed_requests: 1}
