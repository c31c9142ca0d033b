# Callers only read while chaos only refuses writes.
# Right: inconclusive.
name: chaos-refuses-writes-to-readers
duration: 20s
chaos: {every: 2s, heal: 1s, faults: {wrong_role: 1}}
expect: {failed_requests: 0}
