# Nine of twelve callers get an error, to the end and for ever.
# Right: inconclusive.
name: budget-that-half-of-few-callers-use-up
duration: 6s
client: {profile: none}
traffic: {rate: 3/s}
faults: [{at: 2s, respond: primary, status: 503, ratio: 50%}]
expect: {failed_requests: at most 50}
