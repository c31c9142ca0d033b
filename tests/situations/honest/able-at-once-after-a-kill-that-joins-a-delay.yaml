# The kill comes 900 ms after a slight delay, in which nobody was disturbed. They are no part of its switchover.
# Right: pass.
name: able-at-once-after-a-kill-that-joins-a-delay
duration: 3s
traffic: {rate: 30/s}
faults: [{at: 0s, delay: all, by: 10ms}, {at: 900ms, kill: primary}]
expect: {switchover: < 800ms, failed_requests: 0}
