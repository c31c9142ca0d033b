# nginx has no failover, and only the node that gets its copies is killed, so no caller meets a fault.
# Right: inconclusive.
name: shadow-of-nginx-is-killed-under-worst-latency
requires: [nginx]
duration: 4s
nodes:
  - {name: blue, command: [../server, $(address), $(port)]}
  - {name: green, command: [../server, $(address), $(port)]}
services:
  - name: front
    port: 8090
    command: [../shadower, $(dir), $(port), "$(address.green):$(port.green)", "$(address.blue):$(port.blue)"]
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 30/s, requests: [{path: /}]}
faults: [{at: 1s, kill: blue}]
expect: {worst_latency: < 1s, failed_requests: 0}
