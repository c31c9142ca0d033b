# The socket lies on a port of its own at the first server, and the kill of the spare meets nobody.
# Right: inconclusive.
name: socket-program-at-a-second-port-and-a-spare
duration: 5s
nodes:
  - {name: a, command: [../server, $(address), $(port), annex=9001]}
  - {name: b, command: [../server, $(address), $(port), annex=9002]}
client:
  exec:
    - ../socketeer
    - "nodes = [{url: 'http://127.0.0.1:9001'}]"
traffic: {rate: 0/s, streams: [{kind: websocket, path: /ws, interval: 50ms}]}
faults: [{at: 1s, kill: b}]
expect: {switchover: < 1s}
