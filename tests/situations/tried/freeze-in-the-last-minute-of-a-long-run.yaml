# Callers wait for a second after 74 quiet minutes.
# Right: fail.
name: freeze-in-the-last-minute-of-a-long-run
duration: 75m
traffic: {rate: 5/s}
faults: [{at: 74m, for: 10s, pause: primary}]
expect: {worst_latency: < 1s}
