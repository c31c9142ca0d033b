# The socket goes through a relay in TCP mode to the second server, and the kill meets nobody.
# Right: inconclusive.
name: socket-program-behind-a-tunnel-to-the-standby
duration: 5s
nodes:
  - {name: a, command: [../server, $(address), $(port)]}
  - {name: b, command: [../server, $(address), $(port)]}
services:
  - name: front
    port: 8090
    command: [../haproxy, $(dir), $(port), "$(address.b):$(port.b)", "$(address.a):$(port.a)", mode tcp, balance first]
client:
  exec:
    - ../socketeer
    - "nodes = [{url: 'http://127.0.0.1:8090'}]"
traffic: {rate: 0/s, streams: [{kind: websocket, path: /ws, interval: 50ms}]}
faults: [{at: 1s, kill: a}]
expect: {switchover: < 1s}
