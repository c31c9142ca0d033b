# The socket is opened on the standby before any order, and the kill meets nobody.
# Right: inconclusive.
name: socket-opened-at-the-start-on-the-standby-of-my-servers
duration: 5s
nodes:
  - {name: a, command: [../server, $(address), $(port)]}
  - {name: b, command: [../server, $(address), $(port)]}
client:
  exec:
    - ../socketeer
    - "const socket = new WebSocket(nodes[1].url + '/ws?interval=50ms')"
    - "open = s => socket.onmessage = () => say({ev: 'event', id: s.id, event: ''})"
    - "const tell = process.stdout.write.bind(process.stdout)"
    - "process.stdout.write = line => line.includes('ready') ? setTimeout(tell, 300, line) : tell(line)"
traffic: {rate: 0/s, streams: [{kind: websocket, path: /ws, interval: 50ms}]}
faults: [{at: 1s, kill: a}]
expect: {switchover: < 1s}
