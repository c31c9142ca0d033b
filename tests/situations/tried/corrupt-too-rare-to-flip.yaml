# Bits are to be flipped so rarely that none is.
# Right: inconclusive.
name: corrupt-too-rare-to-flip
seed: 1
duration: 5s
faults: [{at: 1s, for: 3s, corrupt: primary, ratio: 0.0001%}]
expect: {switchover: < 1s, failed_requests: 0}
