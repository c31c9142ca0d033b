# One request in thirty is a write, and gets 404 from every node.
# Right: inconclusive.
name: writes-that-are-rare-and-not-found
traffic: {rate: 40/s, requests: [{path: /api/providers, weight: 30}, {method: POST, path: /api/reservations, body: {a: 1}}]}
faults: [{at: 2s, for: 5s, respond: all, path: /api/reservations, status: 404}]
expect: {switchover: < 1s, failed_requests: 0}
