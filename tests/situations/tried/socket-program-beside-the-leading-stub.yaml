# The socket lies on a follower, and the kill of the leading stub meets nobody.
# Right: inconclusive.
name: socket-program-beside-the-leading-stub
duration: 5s
leader: {get: /api/raft/status, field: nodeState, is: LEADER}
client:
  exec:
    - ../socketeer
    - "c.first = () => 1"
    - "c.next = s => s.at"
traffic: {rate: 0/s, streams: [{kind: websocket, path: /ws, interval: 50ms}]}
faults: [{at: 1s, kill: leader}]
expect: {switchover: < 1s}
