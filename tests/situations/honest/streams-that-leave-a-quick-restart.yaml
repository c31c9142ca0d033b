# Six streams leave a node that is back before their next event.
# Right: pass.
name: streams-that-leave-a-quick-restart
duration: 6s
nodes: [{name: a}, {name: b}, {name: c}]
traffic: {streams: [{kind: websocket, path: /ws, interval: 100ms, count: 6}]}
faults: [{at: 2s, restart: a}]
expect: {stream_switchover: < 1s}
