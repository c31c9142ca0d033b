# The balancer is frozen for 3 s in which nobody asks.
# Right: inconclusive.
name: balancer-frozen-in-a-lull
duration: 9s
nodes:
  - name: a
    port: 8080
    command: [../server, "$(address)", "$(port)"]
  - name: b
    port: 8081
    command: [../server, "$(address)", "$(port)"]
services:
  - name: lb
    port: 8090
    command: [../balancer, "$(address)", "$(port)", "$(address.a):$(port.a)", "$(address.b):$(port.b)"]
client: {direct: "http://127.0.0.1:8090"}
traffic:
  rate: [20/s, {at: 2s, rate: 0.2/s}, {at: 7s, rate: 20/s}]
  requests: [{path: /items}]
faults:
  - {at: 2500ms, for: 3s, pause: lb}
expect: {downtime: 0s, failed_requests: 0}
