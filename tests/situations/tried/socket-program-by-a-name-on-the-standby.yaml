# The socket lies on the node that its name leads to, and the kill of the other meets nobody.
# Right: inconclusive.
name: socket-program-by-a-name-on-the-standby
duration: 5s
names: {push.local: backup-1}
client:
  exec:
    - ../socketeer
    - "nodes = [{url: 'http://push.local:8080'}]"
traffic: {rate: 0/s, streams: [{kind: websocket, path: /ws, interval: 50ms}]}
faults: [{at: 1s, kill: primary}]
expect: {switchover: < 1s}
