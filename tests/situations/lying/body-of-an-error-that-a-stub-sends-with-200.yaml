# The primary answers an error text with status 200.
# Right: inconclusive.
name: body-of-an-error-that-a-stub-sends-with-200
faults: [{at: 2s, for: 5s, respond: primary, status: 200, body: {error: "database is not reachable at present"}}]
expect: {switchover: < 1s, failed_requests: 0}
