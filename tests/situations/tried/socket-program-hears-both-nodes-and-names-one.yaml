# Events come from the standby alone, under the name of the primary, which is only made to err.
# Right: inconclusive.
name: socket-program-hears-both-nodes-and-names-one
duration: 5s
client:
  exec:
    - ../socketeer
    - "c.names = true"
    - "nodes[0].url = nodes[1].url"
traffic: {rate: 0/s, streams: [{kind: websocket, path: /ws, interval: 50ms}]}
faults: [{at: 1s, respond: primary, status: 503}]
expect: {switchover: < 1s}
