# A node is slowed step by step, and falls behind besides.
# Right: inconclusive.
name: load-in-a-queue-behind-stairs-of-slowness
duration: 8s
nodes: [{name: blue, stub: {capacity: 38/s}}]
client: {health_check: none, attempt_timeout: 4s}
traffic: {rate: 40/s, slow: 3s}
faults:
  - {at: 500ms, slow: blue, by: 100ms, jitter: 50ms}
  - {at: 2s, slow: blue, by: 200ms, jitter: 50ms}
  - {at: 3s, slow: blue, by: 300ms, jitter: 50ms}
  - {at: 4s, slow: blue, by: 400ms, jitter: 50ms}
expect: {failed_requests: 0, latency.max: < 3s}
