# Everybody fails from the kill to the end, which is a second later.
# Right: inconclusive.
name: budget-of-three-callers-in-the-last-second
duration: 5s
traffic: {rate: 3/s}
client: {profile: none}
faults: [{at: 4s, kill: primary}]
expect: {failed_requests: 200}
