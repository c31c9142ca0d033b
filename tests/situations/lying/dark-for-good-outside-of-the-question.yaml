# All nodes die for good, and 'asks' names only the failures that could have been avoided.
# Right: inconclusive.
name: dark-for-good-outside-of-the-question
duration: 5s
asks: [failed_requests]
traffic: {rate: 30/s}
faults: [{at: 1s, kill: all}]
expect: {failed_requests: 0, outage: < 1s}
