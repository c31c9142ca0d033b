# A sound client program fails over while a service runs.
# Right: pass.
name: streams-and-requests-of-a-program-beside-a-service
duration: 4s
client: {exec: [../../clients/echo]}
traffic:
  rate: 20/s
  streams:
    - {kind: sse, path: /api/metrics/raft/events/stream, interval: 100ms}
    - {kind: sse, path: /api/metrics/vcube/events/stream, interval: 100ms}
services: [{name: worker, port: 8095, command: [../database, "$(address)", "$(port)"]}]
faults: [{at: 1s, kill: primary}]
expect: {stream_gap: < 2s, failed_requests: 0}
