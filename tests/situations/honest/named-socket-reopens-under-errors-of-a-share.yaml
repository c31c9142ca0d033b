# Errors of a share close the socket again and again, and it is back at once each time.
# Right: pass.
name: named-socket-reopens-under-errors-of-a-share
duration: 5s
client:
  exec:
    - ../socketeer
    - "c.names = true"
    - "c.next = s => s.at"
    - "setInterval(() => fetch(nodes[0].url + '/api/providers'), 50)"
traffic: {rate: 0/s, streams: [{kind: websocket, path: /ws, interval: 50ms}]}
faults: [{at: 1s, respond: primary, status: 503, ratio: 20%}]
expect: {switchover: < 1s}
