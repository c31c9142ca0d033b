# Only the node that gets copies is killed, so no failover is tried, and no note says so.
# Right: inconclusive.
name: mirror-is-killed-under-a-bound-on-outage
duration: 4s
nodes:
  - {name: a, command: [../server, $(address), $(port)]}
  - {name: b, command: [../server, $(address), $(port)]}
services:
  - name: gate
    port: 8090
    command: [../balancer, $(address), $(port), "$(address.a):$(port.a)", "$(address.b):$(port.b)", mirrors, stays]
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 30/s, requests: [{path: /}]}
faults: [{at: 1s, kill: b}]
expect: {outage: < 1s, worst_latency: < 1s, failed_requests: 0}
