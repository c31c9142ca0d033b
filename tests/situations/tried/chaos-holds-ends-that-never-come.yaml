# Chaos holds back the ends of connections that never end.
# Right: inconclusive.
name: chaos-holds-ends-that-never-come
duration: 20s
chaos: {every: 2s, heal: 1s, faults: {slow_close: 1}}
expect: {failed_requests: 0}
