# The second node dies before HAProxy trusts the first again: nobody is answered for 2 s.
# Right: fail.
name: haproxy-rises-late-second-kill
duration: 7s
nodes:
  - {name: a, command: [../server, $(address), $(port)]}
  - {name: b, command: [../server, $(address), $(port)]}
services:
  - {name: lb, port: 8090, command: [../haproxy, $(dir), $(port),
     "$(address.a):$(port.a)", "$(address.b):$(port.b)", "default-server check inter 100ms rise 20 fall 1"]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 40/s}
faults: [{at: 1s, for: 1s, kill: a},{after: kill-1, when: back, kill: b, expect: {outage: < 1s}}]
expect: {success_ratio: 50%}
