# Asked:   a node lives, keeps its connections and says nothing any more. When do WebSockets leave it?
# Why:     nothing breaks: no reset, no close frame, and a ping sent to it would wait like the rest. Only the events that
#          are due and do not come tell that something is wrong.
# Noticed: no event for a second, then all of them from a backup, in order.
name: websocket-silence
description: WebSockets notice that a node that hangs says nothing, and resume on another one.
tags: [gate]
asks: [stream_gap, stream_lost]
seed: 1
warmup: 1s
duration: 9s

client:
  health_check: none             # A check that fails would tell the client ...

traffic:
  rate: 0/s                      # ... and so would a request.
  streams:
    - {kind: websocket, path: /ws, count: 10, interval: 100ms}

faults:
  - {at: 2s, for: 5s, hang: primary}

expect:
  stream_switchover: < 2s
  stream_gap: < 2s
  stream_lost: == 0
  stream_duplicated: == 0
