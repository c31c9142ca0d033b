# The kill falls into the second of two side questions, and from then on reads stay with the dead node.
# Right: inconclusive.
name: reads-stay-behind-after-a-kill-amid-their-side-questions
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
              "GET /auth live", "GET /user live", "!= {path} 0", "glosses=yes"]
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 10/s, requests: [{path: /orders}]}
faults: [{at: 2025ms, kill: a}]
expect: {switchover: < 1s, failed_requests: 1}
