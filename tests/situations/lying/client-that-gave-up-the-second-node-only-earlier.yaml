# Two nodes freeze, and the client gives up only one. That it gave up the other in an earlier fault says nothing.
# Right: inconclusive.
name: client-that-gave-up-the-second-node-only-earlier
duration: 8s
client: {exec: [../../clients/echo, --bad=gives-up-one], order: round-robin}
traffic: {rate: 20/s}
faults:
  - {at: 300ms, for: 500ms, gray: primary}
  - {at: 1500ms, reset_failed: true}
  - {at: 2s, for: 500ms, gray: backup-1}
  - {at: 3200ms, reset_failed: true}
  - {at: 4s, pause: [primary, backup-1]}
expect: {detection: < 2s, failed_requests: 0, latency.max: < 4s}
