# The only node freezes so late that the end of the run keeps the outage within its bound.
# Right: inconclusive.
name: dark-from-a-drawn-moment-to-the-end
nodes: 1
faults: [{at: 7s..9500ms, pause: primary}]
expect: {outage: < 4s}
