# The client makes up events once its node is gone; a service runs that nobody asks.
# Right: inconclusive.
name: streams-that-the-client-goes-on-with-beside-a-service
duration: 4s
client: {exec: [../../clients/echo, --bad=extrapolates]}
traffic:
  rate: 10/s
  slow: 2s
  streams: [{kind: sse, path: /api/metrics/raft/events/stream, interval: 100ms}]
services: [{name: worker, port: 8095, command: [../database, "$(address)", "$(port)"]}]
faults: [{at: 1s, kill: primary}]
expect: {stream_gap: < 2s, stream_lost: at most 50, stream_duplicated: at most 50, failed_requests: 0}
