# Every caller is slow to the end, since a fault that follows a restart of all too soon.
# Right: inconclusive.
name: dark-just-before-harm-without-relapses
duration: 6s
nodes: 2
client: {health_check: none}
traffic: {rate: 40/s}
faults: [{at: 1503ms, restart: all}, {at: 2s, slow: primary, by: 800ms}]
expect: {relapses: 0, unavoidable: at most 20}
