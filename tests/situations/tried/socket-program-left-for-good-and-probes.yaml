# The socket left the first server for good, so that its second kill meets only a probe.
# Right: inconclusive.
name: socket-program-left-for-good-and-probes
duration: 7s
nodes:
  - {name: a, command: [../server, $(address), $(port)]}
  - {name: b, command: [../server, $(address), $(port)]}
client:
  exec:
    - ../socketeer
    - "c.next = () => 1"
    - "setInterval(() => fetch(nodes[0].url + '/health').catch(() => {}), 200)"
traffic: {rate: 0/s, streams: [{kind: websocket, path: /ws, interval: 50ms}]}
faults: [{at: 500ms, for: 1s, kill: a}, {at: 4s, kill: a, expect: {switchover: < 1s}}]
