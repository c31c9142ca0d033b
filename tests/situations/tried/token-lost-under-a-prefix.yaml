# Requests reach the backup without their token, under a prefix.
# Right: inconclusive.
name: token-lost-under-a-prefix
duration: 5s
nodes:
  - {name: a}
  - {name: b}
services:
  - name: lb
    port: 8090
    command: [../balancer, "$(address)", "$(port)", "$(address.a):$(port.a)", "$(address.b):$(port.b)",
              disowns]
client: {direct: "http://127.0.0.1:8090/api"}
traffic: {rate: 20/s, requests: [{path: /providers, headers: {Authorization: Bearer x}}]}
faults: [{at: 1s, kill: a}]
expect: {failed_requests: 1}
