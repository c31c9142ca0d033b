# A throttle far above the need.
# Right: inconclusive.
name: throttle-far-above-the-need
nodes: [{name: a}, {name: b}]
duration: 6s
client: {retry: {attempts: 1}}
traffic: {rate: 20/s}
faults: [{at: 1s, for: 4s, throttle: a, rate: 1MiB/s}]
expect: {switchover: < 1s, failed_requests: 0}
