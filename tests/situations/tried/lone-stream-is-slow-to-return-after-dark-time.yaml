# After half a second of dark time the stream needs seconds to return.
# Right: inconclusive.
name: lone-stream-is-slow-to-return-after-dark-time
duration: 10s
client: {profile: none}
traffic: {rate: 0/s, streams: [{kind: sse, path: /api/metrics/raft/events/stream, interval: 100ms}]}
faults: 
  - {at: 1s, for: 2s, delay: primary, by: 300ms}
  - {at: 4s, for: 2s, refuse: all}
expect: {switchover: < 1s}
