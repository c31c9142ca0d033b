# The primary answers 200 with an error text of a likely length.
# Right: inconclusive.
name: body-error-that-no-stub-executed
duration: 20s
faults:
  - {at: 2s, for: 15s, respond: primary, status: 200, body: {error: "database connection lost, try again later please"}}
expect: {failed_requests: 0, switchover: < 1s}
