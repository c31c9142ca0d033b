# The client has no failover, and three times chance kills a spare.
# Right: inconclusive.
name: presence-chance-that-misses-in-each-run
duration: 10s
client: {profile: none}
faults:
  - {at: 2s, for: 4s, kill: one}
repeat: 3
expect: {failed_requests: 0}
