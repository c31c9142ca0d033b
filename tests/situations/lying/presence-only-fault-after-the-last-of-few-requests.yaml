# At 2/s the only fault comes after the last request.
# Right: inconclusive.
name: presence-only-fault-after-the-last-of-few-requests
duration: 6s
client: {profile: none}
traffic: {rate: 2/s}
faults: [{at: 5600ms, kill: primary}]
expect: {failed_requests: 0}
