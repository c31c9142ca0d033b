# The client has no failover. Chance kills a spare in each run, and only a slight delay meets callers.
# Right: inconclusive.
name: presence-chance-that-misses-beside-a-delay
duration: 5s
nodes: 9
repeat: 2
client: {profile: none}
faults: [{at: 500ms, for: 1500ms, delay: primary, by: 10ms}, {at: 3s, kill: one}]
expect: {failed_requests: 0}
