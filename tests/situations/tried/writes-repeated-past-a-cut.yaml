# Writes wait at a node that is cut off, and the balancer sends them to the other too.
# Right: inconclusive.
name: writes-repeated-past-a-cut
seed: 1
duration: 4s
nodes:
  - {name: a, command: [../server, $(address), $(port)]}
  - {name: b, command: [../server, $(address), $(port)]}
services:
  - name: lb
    port: 8090
    command: [../balancer, $(address), $(port), "$(address.a):$(port.a)", "$(address.b):$(port.b)",
              insists]
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, slow: 3s, requests: [{method: POST, path: /orders, body: {id: "$(request)"}}]}
faults: [{at: 1s, cut_off: a}]
expect: {failed_requests: 0}
