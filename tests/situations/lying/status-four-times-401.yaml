# Four callers get a 401 that nobody got before.
# Right: inconclusive.
name: status-four-times-401
duration: 8s
traffic: {rate: 20/s}
faults: [{at: 2s, for: 150ms, respond: primary, status: 401}]
expect: {failed_requests: 0}
