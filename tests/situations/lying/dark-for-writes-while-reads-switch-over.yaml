# The standby takes no writes. Reads switch over at once, and writes never.
# Right: inconclusive.
name: dark-for-writes-while-reads-switch-over
nodes: [{name: a, port: 8080}, {name: b, port: 8081}]
duration: 6s
traffic: {requests: [{path: /api/providers, weight: 19}, {method: POST, path: /api/reservations, body: {a: 1}}]}
faults: [{at: 1s, wrong_role: b},{at: 3s, kill: a}]
expect: {switchover: < 1s, success_ratio: 80%}
