# One write was redirected to the login before the fault, and the standby does so with all and executes none.
# Right: inconclusive.
name: writes-all-end-at-a-login-that-one-had-met-before
duration: 5s
nodes:
  - name: a
    port: 8080
    command: [../ledger, $(address), $(port), "POST /orders 302>/login 30-30", "POST /orders 200"]
  - name: b
    port: 8081
    command: [../ledger, $(address), $(port), "POST /orders 302>/login"]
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
