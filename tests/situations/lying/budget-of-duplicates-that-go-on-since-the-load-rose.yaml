# Since the rate rose writes are executed twice, to the end.
# Right: inconclusive.
name: budget-of-duplicates-that-go-on-since-the-load-rose
duration: 10s
nodes: [{name: a, stub: {capacity: 20/s}},{name: b}]
client: {retry: {methods: all}, attempt_timeout: 200ms, eject_after: 100, health_check: none}
traffic: {rate: [10/s, {at: 2s, rate: 25/s}], requests: [{method: POST, path: /api/reservations, body: {seat: "$(request)"}}]}
expect: {duplicates: at most 200, failed_requests: 0}
