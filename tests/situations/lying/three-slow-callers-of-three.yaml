# One caller a second: the three since the kill all wait at a slow backup, and the five before make the median.
# Right: inconclusive.
name: three-slow-callers-of-three
duration: 8s
nodes: [{name: primary, port: 8080}, {name: backup, port: 8081, stub: {latency: 350ms}}]
traffic: {rate: 1/s, slow: 2s}
faults: [{at: 4500ms, kill: primary}]
expect: {latency.p50: < 300ms}
