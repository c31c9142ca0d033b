# Asked:   the node that streams events freezes. Its connections stay open and silent: does anybody notice?
# Why:     TCP does not: a stopped process acknowledges whatever comes. A stream that waits for an error waits for ever,
#          so a client has to count the silence.
# Noticed: nothing new for at most a second (ten events), which then come all at once from a backup.
name: sse-pause
description: Event streams notice the silence of a frozen node, and resume on another one.
tags: [gate]
asks: [stream_gap, stream_lost, stream_duplicated]
seed: 1
warmup: 1s
duration: 9s

client:
  health_check: none             # A check that fails would tell the client ...

traffic:
  rate: 0/s                      # ... and so would a request.
  streams:
    - {kind: sse, path: /api/metrics/raft/events/stream, count: 10, interval: 100ms}

faults:
  - {at: 2s, for: 5s, pause: primary}

expect:
  stream_switchover: < 2s
  stream_gap: < 2s
  stream_lost: == 0
  stream_duplicated: == 0
