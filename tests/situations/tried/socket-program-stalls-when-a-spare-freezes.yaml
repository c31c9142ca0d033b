# The program stops its socket for 2 s when a spare freezes, long before the kill that it survives.
# Right: inconclusive.
name: socket-program-stalls-when-a-spare-freezes
duration: 8s
client:
  exec:
    - ../socketeer
    - "c.names = true"
    - "let off = 0; const probe = () => fetch(nodes[2].url + '/api/health', {signal: AbortSignal.timeout(200)})"
    - "const poll = () => probe().then(() => setTimeout(poll, 200), () => off = Date.now() + 2000); poll()"
    - "c.heard = (s, t) => Date.now() < off ? void setTimeout(say, off - Date.now() - 30, t) : t"
traffic: {rate: 0/s, streams: [{kind: websocket, path: /ws, interval: 50ms}]}
faults: [{at: 500ms, pause: backup-2}, {at: 5s, kill: primary}]
expect: {stream_switchover: < 1s}
