# A WebSocket over TLS goes on at the backup where it stopped.
# Right: pass.
name: secure-websocket-resumes
seed: 1
duration: 6s
nodes:
  - {name: a, stub: {tls: true}}
  - {name: b, stub: {tls: true}}
faults: [{at: 2s, kill: a}]
traffic: {requests: [], streams: [{kind: websocket, path: /ws, interval: 100ms}]}
expect: {stream_gap: 2s, stream_lost: 0, stream_duplicated: 0}
