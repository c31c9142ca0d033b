# Corruption is so rare that no byte is changed.
# Right: inconclusive.
name: corrupt-too-rare-to-flip-a-bit
duration: 3s
traffic: {rate: 30/s}
faults: [{at: 1s, for: 1s, corrupt: primary, ratio: 0.0001%}]
expect: {corrupted: 0, failed_requests: 0}
