# Callers are back, and are told to switch while the last slow answers are still to come.
# Right: pass.
name: able-again-and-left-by-order
duration: 11s
nodes: [{name: a, port: 8080}, {name: b, port: 8081}]
client: {order: round-robin, health_check: none}
traffic: {rate: 50/s}
faults: [{at: 1s, for: 1s, kill: a}, {at: 6s, for: 1s, slow: a, by: 1200ms}, {at: 7.8s, switch_to: b}]
expect: {failed_requests: 0, failback: < 2s}
