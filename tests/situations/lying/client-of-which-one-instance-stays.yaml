# One instance of four fails all its callers for 2 s, which is a quarter of that in downtime.
# Right: inconclusive.
name: client-of-which-one-instance-stays
duration: 5s
client: {exec: [../../clients/echo, --bad=one-stays], instances: 4}
traffic: {rate: 40/s, slow: 3s}
faults: [{at: 1s, for: 2s, kill: primary}]
expect: {downtime: < 1s}
