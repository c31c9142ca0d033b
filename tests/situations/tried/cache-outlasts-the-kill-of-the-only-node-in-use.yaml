# nginx knows one node, and its copy lasts longer than that node is dead.
# Right: inconclusive.
name: cache-outlasts-the-kill-of-the-only-node-in-use
requires: [nginx]
duration: 12s
nodes:
  - name: a
    command: &clock
      - ../scripted
      - $(address)
      - $(port)
      - "r.status, r.out = 200, json.dumps({'now': '%.3f' % time.time()})"
  - {name: b, command: *clock}
services:
  - {name: nginx, port: 8090, command: [../hoarder, $(dir), $(port), "$(address.a):$(port.a)", 4s]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{path: /price}]}
faults: [{at: 5s, for: 2s, kill: a}]
expect: {failed_requests: 0}
