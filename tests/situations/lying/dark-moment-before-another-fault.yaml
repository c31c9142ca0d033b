# Most callers fail by a second fault, within a long `slow` after a short outage.
# Right: inconclusive.
name: dark-moment-before-another-fault
traffic: {slow: 3s}
faults: [{at: 2s, for: 200ms, kill: all},{at: 2.5s, for: 2s, respond: all, status: 500, ratio: 90%}]
expect: {failed_requests: 0, outage: <1s}
