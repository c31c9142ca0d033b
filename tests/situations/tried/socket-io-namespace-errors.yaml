# The backup sends only errors, in a namespace of Socket.IO.
# Right: fail.
name: socket-io-namespace-errors
seed: 1
duration: 6s
nodes:
  - name: a
    port: 8080
    command: [../server, "$(address)", "$(port)", 'event=42/shop,["price",7]']
  - name: b
    port: 8081
    command: [../server, "$(address)", "$(port)", 'event=42/shop,["error",7]']
faults: [{at: 2s, kill: a}]
traffic: {requests: [], streams: [{kind: websocket, path: /ws, interval: 100ms}]}
expect: {stream_gap: 2s}
