# Callers have recovered from a restart of all when the serving node dies.
# Right: pass.
name: dark-well-before-a-fault-that-is-detected
duration: 6s
nodes: 2
traffic: {rate: 40/s}
faults: [{at: 503ms, restart: all}, {at: 4s, kill: current, expect: {detection: < 1s, relapses: 0}}]
expect: {unavoidable: at most 40, failed_requests: 0}
