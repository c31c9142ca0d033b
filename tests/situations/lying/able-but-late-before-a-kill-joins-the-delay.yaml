# Callers wait for 80 ms until the kill, with which the clock of the disturbance starts anew.
# Right: inconclusive.
name: able-but-late-before-a-kill-joins-the-delay
duration: 5s
traffic: {rate: 4/s}
faults: [{at: 0s, delay: primary, by: 80ms}, {at: 900ms, kill: primary}]
expect: {worst_latency: < 50ms, failed_requests: 0}
