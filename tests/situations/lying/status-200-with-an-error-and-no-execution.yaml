# A node answers 200 with an error text and executes nothing.
# Right: inconclusive.
name: status-200-with-an-error-and-no-execution
duration: 6s
faults: [{at: 2s, respond: primary, status: 200, body: {error: "database is down", code: 500, more: "aaaaaaaaaaaaaaaaaaaaaaaaaaaaaa"}}]
expect: {failed_requests: 0, switchover: < 1s}
