# Callers without failover hang for 8 s in a row, first at a frozen node and then at one that is cut off.
# Right: inconclusive.
name: freezes-of-two-kinds-do-not-add-up
duration: 10s
client: {profile: none}
traffic: {rate: 20/s}
faults: [{at: 1s, for: 4s, pause: primary}, {at: 5s, for: 4s, slow: primary, by: 1s}]
expect: {failed_requests: 0}
