# WebSockets over TLS are cut off from the primary, and go on at the backup without losing an event.
# Right: pass.
name: tls-websocket-cut-off
duration: 5s
nodes: [{name: primary, stub: {tls: true}}, {name: backup, stub: {tls: true}}]
traffic: {rate: 0/s, streams: [{kind: websocket, path: /ws, count: 2, interval: 100ms}]}
faults: [{at: 1s, cut_off: primary}]
expect: {stream_gap: < 2500ms, stream_lost: 0, stream_duplicated: 0}
