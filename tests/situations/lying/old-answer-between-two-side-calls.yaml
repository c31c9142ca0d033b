# A gateway asks for the session before and audits after each request, and covers for its dead node.
# Right: inconclusive.
name: old-answer-between-two-side-calls
duration: 4s
nodes:
  - {name: a, command: [../server, $(address), $(port), 'body={"items": {some}, "from": "the shop"}']}
  - {name: b, command: [../server, $(address), $(port), 'body={"items": {some}, "from": "the shop"}']}
services:
  - name: gateway
    port: 8090
    command: [../balancer, $(address), $(port), "127.0.0.1:$(port.a)", "127.0.0.1:$(port.b)",
              covers, stays, consults, audits]
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{path: /items}]}
faults: [{at: 1s, for: 2s, kill: a}]
expect: {failed_requests: 0}
