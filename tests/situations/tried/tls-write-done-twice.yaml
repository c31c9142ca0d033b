# Over TLS the primary executes writes and says 503, and a client that repeats every method sends them again.
# Right: fail.
name: tls-write-done-twice
duration: 4s
nodes: [{name: primary, stub: {tls: true}}, {name: backup, stub: {tls: true}}]
client: {retry: {methods: all}}
traffic: {rate: 20/s, requests: [{method: POST, path: /api/reservations, body: {seat: $(request)}}]}
faults: [{at: 1s, for: 2s, respond: primary, status: 503, after_commit: true}]
expect: {failed_requests: 0, duplicates: 0}
