# Over TLS a client sends a POST again that met 'stall'.
# Right: fail.
name: tls-stall-repeats-write
seed: 1
duration: 4s
nodes: [{name: a, stub: {tls: true}}, {name: b, stub: {tls: true}}]
client: {attempt_timeout: 300ms, retry: {methods: all}}
traffic: {rate: 20/s, requests: [{method: POST, path: /api/reservations, body: {seat: "$(request)"}}]}
faults: [{at: 1s, for: 2s, stall: a}]
expect: {duplicates: 0, failed_requests: 0}
