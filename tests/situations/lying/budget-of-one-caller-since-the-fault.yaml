# The client has no failover, and the one caller who comes after the kill fails.
# Right: inconclusive.
name: budget-of-one-caller-since-the-fault
duration: 30s
client: {profile: none}
traffic: {rate: 0.2/s}
faults: [{at: 22s, kill: primary}]
expect: {success_ratio: at least 80%}
