# A disk hangs, and no write reaches any node, since the balancer answers these itself.
# Right: inconclusive.
name: disk-hangs-writes-answered-by-balancer
duration: 5s
nodes:
  - {name: a, command: [../vault, "$(address)", "$(port)", "$(dir)/$(name)", ticks]}
services:
  - {name: lb, port: 8090,
     command: [../balancer, "$(address)", "$(port)", "$(address.a):$(port.a)", swallows]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{path: /items}, {method: POST, path: /orders, body: {id: "$(request)"}}]}
faults: [{at: 1s, for: 3s, disk: a}]
expect: {switchover: < 1s, failed_requests: 0}
