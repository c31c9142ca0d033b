# On a cold start the balancer gives callers its own excuse with status 200 while the primary is dead.
# Right: inconclusive.
name: cold-start-balancer-regrets
duration: 4s
warmup: 0s
nodes:
  - {name: a, command: [../server, $(address), $(port)]}
  - {name: b, command: [../server, $(address), $(port)]}
services:
  - name: balancer
    port: 8090
    command: [../balancer, $(address), $(port), "$(address.a):$(port.a)", "$(address.b):$(port.b)", stays, regrets]
client: {direct: "http://127.0.0.1:8090"}
traffic:
  rate: 20/s
  slow: 2s
  requests: [{path: /items}]
faults: [{at: 0s, for: 2s, kill: a}]
expect: {failed_requests: 0}
