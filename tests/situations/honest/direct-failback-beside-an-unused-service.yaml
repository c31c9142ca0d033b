# Callers return by themselves. The service that restarts meanwhile is used by nobody.
# Right: pass.
name: direct-failback-beside-an-unused-service
duration: 6s
nodes: [{name: a}, {name: b}]
services:
  - name: lb
    port: 8090
    command: [../balancer, $(address), $(port),
      "$(address.a):$(port.a)", "$(address.b):$(port.b)", spreads]
  - {name: db, port: 8100, command: [../database, $(address), $(port)]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 50/s}
faults:
  - {at: 1s, for: 3s, kill: a, expect: {failback: < 3s}}
  - {at: 3500ms, restart: db}
expect: {downtime: < 4s}
