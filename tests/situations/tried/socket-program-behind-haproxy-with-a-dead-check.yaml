# The socket lies on the second server behind HAProxy; the first was only checked, and its kill meets nobody.
# Right: inconclusive.
name: socket-program-behind-haproxy-with-a-dead-check
duration: 5s
nodes:
  - {name: a, command: [../server, $(address), $(port)]}
  - {name: b, command: [../server, $(address), $(port)]}
services:
  - name: front
    port: 8090
    command: [../haproxy, $(dir), $(port), "$(address.a):$(port.a) backup", "$(address.b):$(port.b)",
              default-server check inter 200ms]
client:
  exec:
    - ../socketeer
    - "nodes = [{url: 'http://127.0.0.1:8090'}]"
traffic: {rate: 0/s, streams: [{kind: websocket, path: /ws, interval: 50ms}]}
faults: [{at: 1s, kill: a}]
expect: {switchover: < 1s}
