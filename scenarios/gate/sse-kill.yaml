# Asked:   the node that streams events to a page is killed. How long is the page without news, and what does it miss?
# Why:     an EventSource knows one address. Left alone it comes back to the node that is gone, and what happened
#          meanwhile is lost unless it says which event it saw last.
# Noticed: nothing: the connection breaks at once, the stream is open on a backup within milliseconds and resumes
#          there; every event comes once, in order.
name: sse-kill
description: Event streams move off a killed node, and resume on another one without a gap in their numbers.
tags: [gate]
asks: [stream_gap, stream_lost]
seed: 1
warmup: 1s
duration: 8s

traffic:
  rate: 50/s
  streams:
    - {kind: sse, path: /api/metrics/raft/events/stream, count: 10, interval: 100ms}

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
