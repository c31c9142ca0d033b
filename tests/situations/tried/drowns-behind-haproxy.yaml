# Of two stubs that are left behind HAProxy one is too small, and its queue grows.
# Right: inconclusive.
name: drowns-behind-haproxy
seed: 1
duration: 6s
requires: [haproxy]
nodes: [{name: a, port: 21000}, {name: b, port: 21001}, {name: c, port: 21002, stub: {capacity: 19/s}}]
services:
  - name: lb
    port: 21010
    command: [../haproxy, $(dir), $(port), "$(address.a):$(port.a)", "$(address.b):$(port.b)", timeout server 30s,
              default-server check inter 200ms fall 1, "server third $(address.c):$(port.c)"]
client: {direct: "http://127.0.0.1:21010", order: round-robin}
traffic: {rate: 40/s}
faults: [{at: 1s, kill: a}]
expect: {failed_requests: 2}
