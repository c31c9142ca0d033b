# One caller in ten fails for 4 s, and nobody after that.
# Right: pass.
name: dark-for-a-small-share-for-a-while
duration: 10s
client: {profile: none}
traffic: {rate: 20/s}
faults: [{at: 1s, for: 4s, respond: primary, status: 500, ratio: 10%}]
expect: {failed_requests: at most 30, downtime: < 2s}
