# Asked:   every node is gone for two seconds, and two hundred streams wait at the door. What happens when it opens?
# Why:     clients that come back in step, again and again, keep a node that has just started from getting up.
# Noticed: what the outage takes, and up to the wait that each stream has drawn for itself: full jitter spreads them.
#          What was missed comes afterwards, so nothing is lost. Whether they are spread is not judged.
name: stream-flood-after-restart
description: After an outage of all nodes two hundred streams come back in time, and miss nothing.
tags: [gate]
asks: [stream_gap, stream_lost]
seed: 1
warmup: 1s
duration: 14s

traffic:
  rate: 50/s
  streams:
    - {kind: sse, path: /api/metrics/raft/events/stream, count: 150, interval: 200ms}
    - {kind: websocket, path: /ws, count: 50, interval: 200ms}

faults:
  - {at: 2s, for: 2s, kill: all}

expect:
  outage: < 3500ms               # 2 s of darkness, the start of three processes, and little else
  stream_gap: < 8s
  stream_lost: == 0
  stream_duplicated: == 0
