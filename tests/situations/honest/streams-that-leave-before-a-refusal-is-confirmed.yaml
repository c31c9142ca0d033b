# The stream moves as soon as its node closes it.
# Right: pass.
name: streams-that-leave-before-a-refusal-is-confirmed
duration: 4s
nodes: [{name: blue}, {name: green}]
traffic: {streams: [{kind: websocket, path: /ws, interval: 100ms}], rate: 20/s}
faults: [{at: 1020ms, refuse: blue}]
expect: {stream_switchover: < 1s}
