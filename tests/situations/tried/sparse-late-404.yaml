# The last two of ten callers get 404.
# Right: inconclusive.
name: sparse-late-404
traffic: {rate: 1/s}
faults: [{at: 7s, respond: primary, status: 404}]
expect: {failed_requests: 0}
