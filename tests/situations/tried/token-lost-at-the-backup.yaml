# Requests reach the backup without their token.
# Right: inconclusive.
name: token-lost-at-the-backup
duration: 5s
nodes:
  - {name: a}
  - {name: b}
services:
  - name: lb
    port: 8090
    command: [../balancer, "$(address)", "$(port)", "$(address.a):$(port.a)", "$(address.b):$(port.b)",
              disowns]
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{path: /api/providers, headers: {Authorization: Bearer x}}]}
faults: [{at: 1s, kill: a}]
expect: {failed_requests: 1}
