# The second kill falls between two requests after the rate has dropped.
# Right: inconclusive.
name: presence-of-nobody-after-the-rate-fell
duration: 30s
client: {profile: none}
traffic: {rate: [100/s, {at: 3s, rate: 0.2/s}, {at: 20s, rate: 100/s}]}
faults: [{at: 1s, for: 100ms, kill: primary}, {at: 4s, for: 3s, kill: primary}]
expect: {failed_requests: 20}
