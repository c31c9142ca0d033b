# nginx has no failover, and only a node that it does not know is killed.
# Right: inconclusive.
name: idle-node-of-nginx-is-killed-under-a-bound-on-outage
requires: [nginx]
duration: 4s
nodes:
  - {name: blue, command: [../server, $(address), $(port)]}
  - {name: green, command: [../server, $(address), $(port)]}
services:
  - name: front
    port: 8090
    command: [../shadower, $(dir), $(port), "$(address.green):$(port.green)"]
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 30/s, requests: [{path: /}]}
faults: [{at: 1s, kill: blue}]
expect: {outage: < 1s, failed_requests: 0}
