# Each of the four callers who come after the fault waits, and so would all later ones.
# Right: inconclusive.
name: budget-of-rare-callers-who-stay-slow
duration: 30s
client: {profile: none}
traffic: {rate: 1/s}
faults: [{at: 25500ms, delay: primary, by: 900ms}]
expect: {slow_requests: at most 10}
