# A throttled stream falls ever further behind by silences that are each shorter than slow.
# Right: inconclusive.
name: streams-throttled-ever-further-behind
duration: 7s
client: {profile: none}
traffic: {rate: 0/s, slow: 2s, streams: [{kind: sse, path: /api/metrics/raft/events/stream, interval: 200ms}]}
faults: [{at: 1s, throttle: primary, rate: 150B/s}]
expect: {stream_lost: 0}
