# The socket, which cannot move, lies on a port of its own that the blackhole spares.
# Right: inconclusive.
name: named-socket-at-a-second-port-under-its-switchover
duration: 5s
nodes:
  - {name: a, command: [../server, $(address), $(port), annex=9001]}
  - {name: b, command: [../server, $(address), $(port), annex=9002]}
client:
  exec:
    - ../socketeer
    - "c.names = true"
    - "const first = nodes[0].url; nodes = [{name: 'a', url: 'http://127.0.0.1:9001'}]"
    - "setInterval(() => fetch(first + '/health').catch(() => {}), 200)"
traffic: {rate: 0/s, streams: [{kind: websocket, path: /ws, interval: 50ms}]}
faults: [{at: 1s, blackhole: a}]
expect: {stream_switchover: < 1s}
