# The client has no failover. A slight delay holds the primary, so chaos kills only spares.
# Right: inconclusive.
name: presence-chaos-kept-from-the-primary-by-a-delay
duration: 20s
client: {profile: none}
faults: [{at: 1s, delay: primary, by: 10ms}]
chaos: {heal: 3s, faults: {kill: 1}}
expect: {switchover: < 1s, failed_requests: 0}
