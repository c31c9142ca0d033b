# All nodes freeze, so there is nobody to switch to.
# Right: inconclusive.
name: dark-for-all-under-a-bound-on-the-switchover
traffic: {rate: 40/s}
faults: [{at: 2s, for: 4s, pause: all}]
client: {profile: apiservice}
expect: {switchover: < 1s, failed_requests: 0}
