# The load is ramped up and has a peak, on a network with a slight delay, and all callers are served.
# Right: pass.
name: load-peak-after-a-ramp-up-beside-a-backdrop
duration: 8s
traffic:
  rate: [5/s, {at: 0s, rate: 20/s, over: 1s}, {at: 3s, rate: 80/s}, {at: 4s, rate: 20/s}]
  streams: [{kind: sse, path: /api/metrics/raft/events/stream}]
faults: [{at: 0s, for: 8s, delay: all, by: 10ms}]
expect: {failed_requests: at most 5, stream_gap: < 2s}
