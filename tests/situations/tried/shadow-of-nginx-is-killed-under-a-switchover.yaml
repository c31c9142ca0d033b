# nginx has no failover, and only the node that gets its copies is killed.
# Right: inconclusive.
name: shadow-of-nginx-is-killed-under-a-switchover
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
expect: {switchover: < 1s, failed_requests: 0}
