# The bound of a fault is written in minutes by mistake.
# Right: inconclusive.
name: minutes-at-a-fault
seed: 1
duration: 4s
faults: [{at: 500ms, for: 3s, pause: primary, expect: {worst_latency: < 500m}}]
