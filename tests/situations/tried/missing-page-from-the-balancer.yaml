# Callers expect a 404, and get it from the balancer, which never fails over.
# Right: inconclusive.
name: missing-page-from-the-balancer
duration: 4s
nodes:
  - {name: a, command: [../server, $(address), $(port), 'status=404']}
  - {name: b, command: [../server, $(address), $(port), 'status=404']}
services:
  - name: balancer
    port: 8090
    command: [../balancer, $(address), $(port), "$(address.a):$(port.a)", "$(address.b):$(port.b)", stays, misses]
client: {direct: "http://127.0.0.1:8090"}
traffic:
  rate: 20/s
  slow: 2s
  requests: [{path: /gone, right: 404}]
faults: [{at: 1500ms, kill: a}]
expect: {failed_requests: 0}
