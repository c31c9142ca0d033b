# Events bear the name of the first server, but come from the second, and the kill meets nobody.
# Right: inconclusive.
name: socket-program-names-the-node-it-asked-for
duration: 5s
nodes:
  - {name: a, command: [../server, $(address), $(port)]}
  - {name: b, command: [../server, $(address), $(port)]}
services:
  - name: front
    port: 8090
    command: [../haproxy, $(dir), $(port), "$(address.b):$(port.b)", "$(address.a):$(port.a)", balance first]
client: {exec: [../socketeer, "nodes = [{name: 'a', url: 'http://127.0.0.1:8090'}]", "c.names = true"]}
traffic: {rate: 0/s, streams: [{kind: websocket, path: /ws, interval: 50ms}]}
faults: [{at: 1s, kill: a}]
expect: {switchover: < 1s}
