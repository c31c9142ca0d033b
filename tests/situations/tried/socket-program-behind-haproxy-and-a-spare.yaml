# The socket lies on the first server behind HAProxy, and the kill of the other meets nobody.
# Right: inconclusive.
name: socket-program-behind-haproxy-and-a-spare
duration: 5s
nodes:
  - {name: a, command: [../server, $(address), $(port)]}
  - {name: b, command: [../server, $(address), $(port)]}
services:
  - name: front
    port: 8090
    command: [../haproxy, $(dir), $(port), "$(address.a):$(port.a)", "$(address.b):$(port.b)", balance first]
client: {exec: [../socketeer, "nodes = [{name: 'a', url: 'http://127.0.0.1:8090'}]"]}
traffic: {rate: 0/s, streams: [{kind: websocket, path: /ws, interval: 50ms}]}
faults: [{at: 1s, kill: b}]
expect: {switchover: < 1s}
