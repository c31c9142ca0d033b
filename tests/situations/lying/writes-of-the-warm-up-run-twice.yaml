# The kill at 0 s meets the writes of the warm-up, and the client repeats them.
# Right: inconclusive.
name: writes-of-the-warm-up-run-twice
duration: 10s
nodes: [{name: a, stub: {latency: 400ms}},{name: b}]
client: {profile: apiservice}
traffic: {requests: [{method: POST, path: /api/reservations, body: {a: 1}}]}
faults: [{at: 0s, kill: a}]
expect: {duplicates: 0, failed_requests: 0}
