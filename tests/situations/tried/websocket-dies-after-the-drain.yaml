# A WebSocket outlives the closed listener, and then is gone for good.
# Right: fail.
name: websocket-dies-after-the-drain
seed: 1
duration: 6s
nodes:
  - {name: a, command: [../server, $(address), $(port), closes=1.5, cuts=yes]}
  - {name: b, command: [../server, $(address), $(port)]}
client: {profile: none}
traffic: {rate: 0/s, streams: [{kind: websocket, path: /events, interval: 50ms}]}
faults: [{at: 1s, terminate: a}]
expect: {stream_gap: < 2s}
