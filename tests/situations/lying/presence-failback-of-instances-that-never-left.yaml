# No instance ever returns, but some had no request during the fault.
# Right: inconclusive.
name: presence-failback-of-instances-that-never-left
client: {profile: apiservice, instances: 25}
traffic: {rate: 10/s}
faults: [{at: 2s, for: 2s, kill: primary}]
expect: {failback: 1s}
