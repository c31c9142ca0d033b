# Callers only ask by HEAD, so the one bound, on bodies, is one that nothing could miss.
# Right: inconclusive.
name: direct-only-heads-under-a-bound-on-bodies
duration: 3s
nodes: [{name: a, stub: &stub {routes: [{get: /rooms, body: {free: 3}}]}}, {name: b, stub: *stub}]
services:
  - {name: gateway, port: 8090,
     command: [../scripted, "$(address)", "$(port)", "$(address.a):$(port.a)", "$(address.b):$(port.b)"]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{method: HEAD, path: /rooms}]}
faults: [{at: 1025ms, kill: a}]
expect: {corrupted: 0}
