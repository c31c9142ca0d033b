# So few bytes are to be damaged that none is.
# Right: inconclusive.
name: presence-of-damage-too-rare-to-happen
duration: 6s
faults: [{at: 2s, for: 3s, corrupt: primary, ratio: 0.0001%}]
expect: {corrupted: 0, failed_requests: 0}
