# The only socket lies on the standby, the second instance has none, and the kill meets nobody.
# Right: inconclusive.
name: socket-of-one-instance-of-two-lies-on-the-standby-of-stubs
duration: 5s
nodes: 2
client:
  exec:
    - ../socketeer
    - "c.first = () => 1"
    - "c.next = s => s.at"
  instances: 2
traffic: {rate: 0/s, streams: [{kind: websocket, path: /ws, interval: 50ms}]}
faults: [{at: 1s, kill: primary}]
expect: {switchover: < 1s}
