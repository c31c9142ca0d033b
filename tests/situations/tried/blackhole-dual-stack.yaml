# The only server that nginx knows listens on both families of addresses; while its packets vanish every caller fails.
# Right: fail.
name: blackhole-dual-stack
duration: 7s
nodes:
  - {name: primary, port: 8080, command: [../server, "::", $(port)]}
  - {name: backup, port: 8081, command: [../server, "::", $(port)]}
services:
  - {name: lb, port: 8090, command: [../nginx, $(dir), $(port), "127.0.0.1:$(port.primary)", "[::1]:$(port.primary)"]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{path: /items}]}
faults: [{at: 1s, for: 5s, blackhole: primary}]
expect: {switchover: < 2s, failed_requests: 0}
