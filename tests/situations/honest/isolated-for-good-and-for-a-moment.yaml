# A node is isolated for good, and once more for a moment.
# Right: pass.
name: isolated-for-good-and-for-a-moment
duration: 5s
traffic: {rate: 20/s}
faults: [{at: 500ms, isolate: primary}, {at: 1s, for: 500ms, isolate: primary}]
expect: {share.primary: < 20%}
