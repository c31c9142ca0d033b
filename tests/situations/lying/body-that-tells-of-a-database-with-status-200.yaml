# The primary answers 200 with an error text, and executes nothing.
# Right: inconclusive.
name: body-that-tells-of-a-database-with-status-200
duration: 6s
faults:
  - at: 2s
    respond: primary
    status: 200
    body: {error: database is down, code: 500, more: please try again in a little while}
expect: {failed_requests: 0, switchover: < 1s}
