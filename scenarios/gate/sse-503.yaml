# Asked:   the node of the event streams dies, and for a second the others answer 503 to whoever wants a stream. Does a page
#          ever get news again?
# Why:     an EventSource gives up for good at the first answer that is not 200, so one 503 from a proxy that was just
#          starting silences a page until somebody reloads it. A client that waits for over a second before its first
#          try meets no 503, and has shown nothing.
# Noticed: no news for as long as nobody has any, and a moment more; what was missed comes afterwards.
name: sse-503
description: Event streams that are turned away with 503 try again, and miss nothing.
tags: [gate]
asks: [stream_gap, stream_lost]
seed: 2 # with it the longest wait does not depend on a retry just as the 503s end
warmup: 1s
duration: 12s

traffic:
  rate: 50/s
  streams:
    - {kind: sse, path: /api/metrics/raft/events/stream, count: 10, interval: 100ms}

faults:
  - {at: 2s, for: 2s, respond: [backup-1, backup-2], status: 503, path: /api/metrics/raft/events/stream}
  - {at: 3s, for: 4s, kill: primary}

expect:
  stream_gap: < 6s
  stream_lost: == 0
  stream_duplicated: == 0
  failed_requests: == 0
