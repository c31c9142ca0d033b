# A gateway passes the headers of callers only to its session check, and turns to its other node.
# Right: pass.
name: failover-where-only-side-call-has-number
duration: 4s
nodes:
  - {name: a, command: [../server, $(address), $(port), 'body={"of": "{path}", "items": [1, 2]}']}
  - {name: b, command: [../server, $(address), $(port), 'body={"of": "{path}", "items": [1, 2]}']}
services:
  - name: gateway
    port: 8090
    command: [../balancer, $(address), $(port), "127.0.0.1:$(port.a)", "127.0.0.1:$(port.b)",
              consults, forgets]
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, slow: 3s, requests: [{path: /items}]}
faults: [{at: 1s, kill: a}]
expect: {failed_requests: 0}
