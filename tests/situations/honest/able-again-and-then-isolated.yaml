# Callers are back, and their node is isolated while the last slow answers are still to come.
# Right: pass.
name: able-again-and-then-isolated
duration: 7s
nodes: [{name: a, port: 8080}, {name: b, port: 8081}]
client: {health_check: none}
traffic: {rate: 50/s}
faults: [{at: 1s, for: 1s, slow: a, by: 1200ms}, {at: 2.8s, isolate: a, for: 2s}]
expect: {failed_requests: 0, failback: < 2s}
