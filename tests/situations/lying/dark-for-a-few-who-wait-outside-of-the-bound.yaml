# Five callers wait for a node that an order has led them to, and no disturbance counts them.
# Right: inconclusive.
name: dark-for-a-few-who-wait-outside-of-the-bound
duration: 10s
client: {attempt_timeout: 10s, request_deadline: 20s, health_check: none}
traffic: {rate: 5/s}
faults:
  - {at: 500ms, for: 1500ms, slow: backup-1, by: 3s}
  - {at: 1s, switch_to: backup-1}
  - {at: 7s, kill: current}
expect: {worst_latency: < 1s, failed_requests: 0}
