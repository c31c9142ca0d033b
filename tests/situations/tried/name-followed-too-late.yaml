# A balancer follows a name later than the bound on the switchover allows.
# Right: inconclusive.
name: name-followed-too-late
duration: 8s
nodes:
  - {name: a, port: 8080, command: [../server, $(address), $(port)]}
  - {name: b, port: 8080, command: [../server, $(address), $(port)]}
names: {api.local: a}
services:
  - name: lb
    port: 8090
    command: [../balancer, $(address), $(port), "api.local:8080", remembers]
client: {direct: "http://127.0.0.1:8090"}
faults: [{at: 2500ms, name: api.local, to: b}]
expect: {switchover: < 1s, failed_requests: 0}
