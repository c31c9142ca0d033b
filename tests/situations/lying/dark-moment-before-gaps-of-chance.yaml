# After a short outage nine in ten fail, which leaves little gaps all over.
# Right: inconclusive.
name: dark-moment-before-gaps-of-chance
traffic: {slow: 3s}
faults: [{at: 2.5s, for: 2s, respond: all, status: 500, ratio: 90%}, {at: 2s, for: 200ms, kill: all}]
expect: {failed_requests: 0, outage: <1s}
