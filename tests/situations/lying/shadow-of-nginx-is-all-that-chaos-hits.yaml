# nginx has no failover, and the one random fault hits only the node that gets its copies.
# Right: inconclusive.
name: shadow-of-nginx-is-all-that-chaos-hits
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
chaos: {every: 2s, heal: 1s, faults: {kill: 1}}
expect: {failed_requests: 0}
