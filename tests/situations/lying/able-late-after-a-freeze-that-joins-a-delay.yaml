# The freeze comes 900 ms after a slight delay, and costs 1.5 s by itself.
# Right: fail.
name: able-late-after-a-freeze-that-joins-a-delay
duration: 5s
traffic: {rate: 30/s}
faults: [{at: 0s, delay: all, by: 10ms}, {at: 900ms, pause: primary}]
expect: {switchover: < 1200ms, failed_requests: 0}
