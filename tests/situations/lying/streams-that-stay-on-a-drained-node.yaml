# A stream stays on a drained node that is killed late.
# Right: inconclusive.
name: streams-that-stay-on-a-drained-node
traffic: {streams: [{kind: sse, path: /api/metrics/raft/events/stream, interval: 100ms}]}
client: {profile: apiservice}
faults: [{at: 2s, switch_to: backup-1}, {at: 8s, kill: primary}]
expect: {failed_requests: 0}
