# A gateway asks two questions before each request, audits it afterwards, and turns to its other node.
# Right: pass.
name: failover-between-three-side-calls
duration: 4s
nodes:
  - {name: a, command: [../server, $(address), $(port), 'body={"items": {some}, "from": "the shop"}']}
  - {name: b, command: [../server, $(address), $(port), 'body={"items": {some}, "from": "the shop"}']}
services:
  - name: gateway
    port: 8090
    command: [../balancer, $(address), $(port), "127.0.0.1:$(port.a)", "127.0.0.1:$(port.b)",
              consults, quizzes, audits]
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 10/s, slow: 3s, requests: [{path: /items}]}
faults: [{at: 1s, for: 2s, kill: a}]
expect: {failed_requests: 0}
