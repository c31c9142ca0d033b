# The socket lies on a port of its own, and the reset meets only the probes of the program.
# Right: inconclusive.
name: socket-program-at-a-second-port-under-a-reset
duration: 5s
nodes:
  - {name: a, command: [../server, $(address), $(port), annex=9001]}
  - {name: b, command: [../server, $(address), $(port), annex=9002]}
client:
  exec:
    - ../socketeer
    - "const first = nodes[0].url; nodes = [{url: 'http://127.0.0.1:9001'}]"
    - "setInterval(() => fetch(first + '/health').catch(() => {}), 200)"
traffic: {rate: 0/s, streams: [{kind: websocket, path: /ws, interval: 50ms}]}
faults: [{at: 1s, reset: a}]
expect: {switchover: < 1s}
