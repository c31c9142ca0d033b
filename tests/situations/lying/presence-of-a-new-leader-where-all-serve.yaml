# A frozen node is restarted once another serves, which under round robin is at once.
# Right: fail.
name: presence-of-a-new-leader-where-all-serve
duration: 15s
client: {order: round-robin, health_check: none, attempt_timeout: 4s, request_deadline: 15s}
faults: [{at: 1s, pause: primary}, {after: pause-1, when: new_leader, restart: primary}]
expect: {worst_latency: < 1s, failed_requests: 0}
