# The kill falls between two requests, and from then on only the two side questions of each read fail over.
# Right: inconclusive.
name: reads-stay-behind-after-a-kill-between-two-requests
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
faults: [{at: 2090ms, kill: a}]
expect: {switchover: < 1s, failed_requests: 1}
