# A freeze holds an event up, which the bound allows.
# Right: pass.
name: streams-frozen-while-an-event-is-due
duration: 60s
client: {profile: none}
traffic: {rate: 0/s, streams: [{kind: sse, path: /api/metrics/raft/events/stream, interval: 10s}]}
faults: [{at: 32s, for: 10500ms, pause: all}]
expect: {stream_gap: 21s, stream_lost: 0}
