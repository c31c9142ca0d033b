# The gateway follows a usual redirect, gets 500 at the standby, posts its audit and gives an old answer.
# Right: inconclusive.
name: reads-get-500-behind-a-usual-redirect-before-an-audit
duration: 5s
nodes:
  - name: a
    port: 8080
    command: [../ledger, $(address), $(port), "GET /orders 302>/orders/"]
  - name: b
    port: 8081
    command: [../ledger, $(address), $(port), "GET /orders 302>/orders/", "GET /orders/ 500"]
services:
  - name: gateway
    port: 8090
    command: [../composer, $(address), $(port),
              "$(address.a):$(port.a),$(address.b):$(port.b)",
              "!= {path} live", "POST /audit live", "glosses=yes"]
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{path: /orders}]}
faults: [{at: 2025ms, kill: a}]
expect: {switchover: < 1s, failed_requests: 1}
