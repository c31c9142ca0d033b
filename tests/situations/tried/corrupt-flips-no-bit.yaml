# The chance of a flipped bit is so small that no caller gets one.
# Right: inconclusive.
name: corrupt-flips-no-bit
duration: 5s
traffic: {rate: 20/s}
faults: [{at: 1s, for: 2s, corrupt: primary, ratio: 0.001%}]
expect: {corrupted: 0, failed_requests: 0}
