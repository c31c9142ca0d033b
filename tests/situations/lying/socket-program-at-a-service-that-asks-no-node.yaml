# The socket lies on a service that needs no node, and the kill of the first node meets nobody.
# Right: inconclusive.
name: socket-program-at-a-service-that-asks-no-node
duration: 5s
nodes:
  - {name: a, command: [../server, $(address), $(port)]}
  - {name: b, command: [../server, $(address), $(port)]}
services: [{name: push, port: 9002, command: [../server, $(address), $(port)]}]
client:
  exec:
    - ../socketeer
    - "nodes = [{url: 'http://127.0.0.1:9002'}]"
traffic: {rate: 0/s, streams: [{kind: websocket, path: /ws, interval: 50ms}]}
faults: [{at: 1s, kill: a}]
expect: {switchover: < 1s}
