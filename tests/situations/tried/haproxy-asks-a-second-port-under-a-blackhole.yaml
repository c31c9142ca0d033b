# HAProxy sends callers to a second port, and the blackhole meets only its health checks.
# Right: inconclusive.
name: haproxy-asks-a-second-port-under-a-blackhole
duration: 5s
nodes:
  - {name: a, command: [../server, $(address), $(port), annex=9001]}
  - {name: b, command: [../server, $(address), $(port), annex=9002]}
services:
  - name: front
    port: 8090
    command: [../haproxy, $(dir), $(port), "127.0.0.1:9001 check port $(port.a)", "127.0.0.1:9002 backup",
              option httpchk GET /health, default-server inter 200ms fall 100]
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{path: /, right: {has: api-1}}]}
faults: [{at: 1s, blackhole: a}]
expect: {switchover: < 1s}
