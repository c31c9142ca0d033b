# Flipped bits under TLS make no write run twice.
# Right: pass.
name: tls-corrupt-writes-once
duration: 5s
nodes: [{name: a, stub: {tls: true}},{name: b, stub: {tls: true}}]
client: {eject_after: 100, health_check: none}
traffic: {rate: 50/s, requests: [{method: POST, path: /api/reservations, body: {a: 1}}]}
faults: [{at: 1s, for: 3s, corrupt: a, ratio: 0.05%}]
expect: {duplicates: 0, failed_requests: 200}
