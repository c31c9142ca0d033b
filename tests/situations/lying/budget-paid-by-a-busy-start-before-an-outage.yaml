# The rate falls to a trickle before the only node asked dies, so that the busy start pays for the ratio.
# Right: inconclusive.
name: budget-paid-by-a-busy-start-before-an-outage
duration: 8s
client: {profile: none}
traffic: {rate: [1000/s, {at: 2s, rate: 2/s}]}
faults: [{at: 3s, kill: primary}]
expect: {success_ratio: 99%}
