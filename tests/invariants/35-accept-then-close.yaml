# Every node opens each stream and closes it at once.
name: 35-accept-then-close
description: Streams that are let in and closed at once come back ever more slowly.
seed: 1
duration: 32s
traffic:
  rate: 20/s
  streams:
    - {kind: sse, path: /api/metrics/raft/events/stream, interval: 100ms}
faults:
  - {at: 1s, for: 20s, truncate: all, after_bytes: 1B}
expect:
  unavoidable: at most 440       # nobody is served meanwhile ...
  stream_gap: "> 20s"           # ... and nobody hears anything
  stream_duplicated: == 0
