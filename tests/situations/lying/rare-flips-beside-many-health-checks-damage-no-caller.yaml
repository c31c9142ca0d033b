# Bits flip, but no caller gets a damaged answer, so nothing is tried.
# Right: inconclusive.
name: rare-flips-beside-many-health-checks-damage-no-caller
duration: 6s
client: {instances: 20}
traffic: {rate: 10/s}
faults: [{at: 700ms, for: 4s, corrupt: primary, ratio: 0.01%}]
expect: {corrupted: 0, failed_requests: 0}
