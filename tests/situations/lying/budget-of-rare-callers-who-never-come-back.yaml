# The client has no failover, and only four callers come after the kill.
# Right: inconclusive.
name: budget-of-rare-callers-who-never-come-back
duration: 30s
client: {profile: none}
traffic: {rate: 1/s}
faults: [{at: 25500ms, kill: primary}]
expect: {failed_requests: at most 10}
