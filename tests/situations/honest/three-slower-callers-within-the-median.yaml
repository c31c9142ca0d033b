# One caller a second: the three since the kill wait at a slower backup, which the bound allows.
# Right: pass.
name: three-slower-callers-within-the-median
duration: 8s
nodes: [{name: primary, port: 8080}, {name: backup, port: 8081, stub: {latency: 350ms}}]
traffic: {rate: 1/s, slow: 2s}
faults: [{at: 4500ms, kill: primary}]
expect: {latency.p50: < 1s}
