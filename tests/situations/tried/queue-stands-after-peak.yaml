# A peak leaves a queue that never drains, and only failures are bounded.
# Right: inconclusive.
name: queue-stands-after-peak
duration: 7s
nodes: [{name: a, stub: {capacity: 50/s}}]
client: {profile: none}
traffic: {rate: [25/s, {at: 1s, rate: 150/s}, {at: 2s, rate: 50/s}]}
expect: {failed_requests: 0}
