# The socket is opened on the standby before any order, and the kill meets nobody.
# Right: inconclusive.
name: socket-opened-at-the-start-on-the-standby-of-stubs
duration: 5s
nodes: 2
client:
  exec:
    - ../socketeer
    - "const socket = new WebSocket(nodes[1].url + '/ws?interval=50ms')"
    - "open = s => socket.onmessage = () => say({ev: 'event', id: s.id, event: ''})"
    - "const tell = process.stdout.write.bind(process.stdout)"
    - "process.stdout.write = line => line.includes('ready') ? setTimeout(tell, 300, line) : tell(line)"
traffic: {rate: 0/s, streams: [{kind: websocket, path: /ws, interval: 50ms}]}
faults: [{at: 1s, kill: primary}]
expect: {switchover: < 1s}
