# The stream is dead for the last 4 s, and only ejections are bounded.
# Right: inconclusive.
name: lone-stream-and-wrong-ejections-alone
duration: 8s
client: {profile: apiservice}
traffic: {rate: 0/s, streams: [{kind: sse, path: /api/metrics/raft/events/stream, interval: 50ms}]}
faults: [{at: 4s, kill: primary}]
expect: {wrong_ejections: 0}
