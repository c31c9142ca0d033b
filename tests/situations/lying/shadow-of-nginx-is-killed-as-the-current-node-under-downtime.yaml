# nginx has no failover, and the fault is aimed at the node that serves, of which another gets copies.
# Right: inconclusive.
name: shadow-of-nginx-is-killed-as-the-current-node-under-downtime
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
faults: [{at: 1025ms, kill: current}]
expect: {downtime: < 1s, failed_requests: 0}
