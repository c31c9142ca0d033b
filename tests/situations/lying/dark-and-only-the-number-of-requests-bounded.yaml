# Callers fail for 4 s, and all that is asked is that they came.
# Right: inconclusive.
name: dark-and-only-the-number-of-requests-bounded
client: {profile: none}
faults: [{at: 3s, for: 4s, kill: primary}]
expect: {requests: 1000}
