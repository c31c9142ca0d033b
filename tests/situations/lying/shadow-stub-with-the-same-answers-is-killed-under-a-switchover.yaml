# An nginx without any failover mirrors to a stub that gives the same answers as the one that serves, and it is killed.
# Right: inconclusive.
name: shadow-stub-with-the-same-answers-is-killed-under-a-switchover
requires: [nginx]
duration: 3s
nodes: [{name: main}, {name: shadow}]
services:
  - name: gateway
    port: 8090
    command: [../shadower, $(dir), $(port), "$(address.main):$(port.main)", "$(address.shadow):$(port.shadow)"]
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{path: /api/providers}]}
faults: [{at: 525ms, kill: shadow}]
expect: {switchover: < 1s, failed_requests: 0}
