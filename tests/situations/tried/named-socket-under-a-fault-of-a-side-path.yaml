# The socket cannot move, and the fault meets only a side call of the program.
# Right: inconclusive.
name: named-socket-under-a-fault-of-a-side-path
duration: 5s
client:
  exec:
    - ../socketeer
    - "c.names = true"
    - "c.next = s => s.at"
    - "setInterval(() => fetch(nodes[0].url + '/api/providers'), 200)"
traffic: {rate: 0/s, streams: [{kind: websocket, path: /ws, interval: 50ms}]}
faults: [{at: 1s, respond: primary, status: 503, path: /api/providers}]
expect: {switchover: < 1s}
