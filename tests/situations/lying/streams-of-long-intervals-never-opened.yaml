# A stream with a long interval never opens.
# Right: inconclusive.
name: streams-of-long-intervals-never-opened
duration: 6s
traffic: {streams: [{kind: sse, path: /nope, interval: 20s}]}
faults: [{at: 2s, kill: primary}]
expect: {failed_requests: 0, stream_gap: < 30s}
