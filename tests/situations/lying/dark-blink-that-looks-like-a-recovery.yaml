# Every second caller waits for good. A blink of the last node excuses those of one second.
# Right: inconclusive.
name: dark-blink-that-looks-like-a-recovery
duration: 7s
client: {exec: [../../clients/echo, --bad=gives-up-one], order: round-robin}
traffic: {rate: 20/s}
faults: [{at: 500ms, pause: [primary, backup-1], expect: {switchover: < 5s}},
         {at: 4300ms, for: 30ms, pause: backup-2}]
expect: {failed_requests: 0, latency.max: < 4s}
