# After a clean failover nginx itself freezes, at one request a second.
# Right: fail.
name: frozen-balancer-at-low-rate
duration: 6s
nodes:
  - {name: a, port: 29001, command: [../server, "$(address)", "$(port)"]}
  - {name: b, port: 29002, command: [../server, "$(address)", "$(port)"]}
services:
  - name: lb
    port: 29000
    command: [../nginx, "$(dir)", "$(port)", "$(address.a):$(port.a)", "$(address.b):$(port.b)"]
client: {direct: "http://127.0.0.1:29000"}
traffic: {rate: 1/s, requests: [{path: /items}]}
faults: [{at: 500ms, kill: a}, {at: 2500ms, for: 3s, pause: lb}]
expect: {failed_requests: 0, worst_latency: < 1s}
