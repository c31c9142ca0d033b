# nginx has no failover, and the fault is aimed at the stub that serves, of which another gets copies.
# Right: inconclusive.
name: shadow-stub-of-nginx-is-killed-as-the-current-node
requires: [nginx]
duration: 4s
nodes:
  - {name: blue}
  - {name: green}
services:
  - name: front
    port: 8090
    command: [../shadower, $(dir), $(port), "$(address.green):$(port.green)", "$(address.blue):$(port.blue)"]
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 30/s}
faults: [{at: 1025ms, kill: current}]
expect: {outage: < 1s, failed_requests: 0}
