# The backup dies while nginx still shuns the primary, which is back: callers get 502.
# Right: fail.
name: nginx-remembers-second-kill
duration: 7s
nodes:
  - {name: a, command: [../server, $(address), $(port)]}
  - {name: b, command: [../server, $(address), $(port)]}
services:
  - {name: lb, port: 8090, command: [../nginx, $(dir), $(port),
     "$(address.a):$(port.a)", "$(address.b):$(port.b)"]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 40/s}
faults: [{at: 1s, for: 1s, kill: a},{after: kill-1, when: back, kill: b}]
expect: {failed_requests: 5}
