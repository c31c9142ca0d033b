# The socket lies on the second server in a network of its own, and the kill meets nobody.
# Right: inconclusive.
name: socket-program-on-the-standby-of-a-partitioned-pair
duration: 5s
nodes:
  - {name: a, command: [../server, $(address), $(port)]}
  - {name: b, command: [../server, $(address), $(port)]}
client:
  exec:
    - ../socketeer
    - "c.first = () => 1"
    - "c.next = s => s.at"
traffic: {rate: 0/s, streams: [{kind: websocket, path: /ws, interval: 50ms}]}
faults: [{at: 0s, for: 200ms, partition: b}, {at: 1s, kill: a, expect: {switchover: < 1s}}]
