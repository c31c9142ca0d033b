# The kill falls into the second of two posted side questions, and from then on no write reaches a node.
# Right: inconclusive.
name: writes-stay-behind-after-a-kill-amid-their-side-questions
duration: 5s
nodes:
  - name: a
    port: 8080
    command: [../ledger, $(address), $(port), "* /user late:0.06"]
  - name: b
    port: 8081
    command: [../ledger, $(address), $(port), "* /user late:0.06"]
services:
  - name: gateway
    port: 8090
    command: [../composer, $(address), $(port),
              "$(address.a):$(port.a),$(address.b):$(port.b)",
              "POST /auth live", "POST /user live", "!= {path} 0", "glosses=yes"]
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 10/s, requests: [{method: POST, path: /orders, body: {seat: "$(request)"}}]}
faults: [{at: 2025ms, kill: a}]
expect: {switchover: < 1s, failed_requests: 1}
