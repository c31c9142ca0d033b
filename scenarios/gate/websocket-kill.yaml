# Asked:   the node at the other end of the WebSockets is killed. Do they come back elsewhere, with what they missed?
# Why:     a WebSocket has no way to resume of its own: the client must open another one, and say in words where it was.
# Noticed: nothing: the next connection stands within milliseconds, and a resume message brings the events between.
name: websocket-kill
description: WebSockets move off a killed node, and resume on another one without a gap in their events.
tags: [gate]
asks: [stream_gap, stream_lost]
seed: 1
warmup: 1s
duration: 8s

traffic:
  rate: 50/s
  streams:
    - {kind: websocket, path: /ws, count: 10, interval: 100ms}

faults:
  - {at: 1850ms, pause: primary}   # So that an event is owed, however soon the stream is open again.
  - {at: 2s, kill: primary}
  - {at: 5s, restart: primary}

expect:
  switchover: < 1s
  stream_switchover: < 1s
  stream_gap: < 1s
  stream_lost: == 0
  stream_duplicated: == 0
  failed_requests: == 0
