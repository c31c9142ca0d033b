# Callers follow a name to the standby, and stay there when it leads back.
# Right: inconclusive.
name: name-back-unfollowed-pooled
duration: 8s
names: {db.local: a}
nodes:
  - {name: a, command: [../server, $(address), $(port)]}
  - {name: b, command: [../server, $(address), $(port)]}
services:
  - {name: lb, port: 8090, command: [../balancer, $(address), $(port),
     "db.local:8080", settles]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 40/s}
faults: [{at: 1s, for: 3s, name: db.local, to: b, expect: {switchover.max: < 500ms}}]
