# The switchover is quick. Seconds later a peak of load is too much for the backup alone.
# Right: fail.
name: load-that-drowns-the-backup-later
duration: 12s
nodes:
  - {name: a, stub: {capacity: 500/s}}
  - {name: b, stub: {capacity: 100/s}}
client: {attempt_timeout: 10s, request_deadline: 30s, health_check: none}
traffic: {rate: [50/s, {at: 5s, rate: 300/s}, {at: 7s, rate: 20/s}]}
faults: [{at: 1s, kill: a}]
expect: {switchover: < 1s, failed_requests: 0}
