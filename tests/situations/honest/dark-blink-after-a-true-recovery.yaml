# The client has left both frozen nodes long before the last one blinks.
# Right: pass.
name: dark-blink-after-a-true-recovery
duration: 7s
client: {order: round-robin}
traffic: {rate: 20/s}
faults: [{at: 500ms, pause: [primary, backup-1], expect: {switchover: < 5s}},
         {at: 4300ms, for: 30ms, pause: backup-2}]
expect: {failed_requests: 0, latency.max: < 4s}
