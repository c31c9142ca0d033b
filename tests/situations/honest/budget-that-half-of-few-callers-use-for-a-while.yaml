# Half of a few callers get an error for four seconds, and nobody after that.
# Right: pass.
name: budget-that-half-of-few-callers-use-for-a-while
duration: 10s
client: {profile: none}
traffic: {rate: 3/s}
faults: [{at: 2s, for: 4s, respond: primary, status: 503, ratio: 50%}]
expect: {failed_requests: at most 50}
