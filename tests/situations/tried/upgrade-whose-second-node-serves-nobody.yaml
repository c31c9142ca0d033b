# The new version has its settings only for node a; at b it fails each write, which the client hides.
# Right: inconclusive.
name: upgrade-whose-second-node-serves-nobody
duration: 7s
nodes:
  - {name: a, command: [../scripted, $(address), $(port)]}
  - {name: b, command: [../scripted, $(address), $(port)]}
client: {order: round-robin, health_check: {path: /health, interval: 200ms}}
traffic: {rate: 30/s, requests: [{path: /items}, {method: PUT, path: /docs/1, body: x}]}
faults:
  - {at: 1s, upgrade: all, each: 2s,
     to: {command: [../scripted, $(address), $(port), 'if r.writes and "$(name)" == "b": r.status = 500']}}
expect: {failed_requests: 0}
