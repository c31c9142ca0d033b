# The throttle is too wide to slow any caller.
# Right: inconclusive.
name: direct-throttle-above-the-need
duration: 4s
nodes: [{name: blue}, {name: green}]
client: {profile: none}
traffic: {rate: 20/s}
faults: [{at: 1s, throttle: blue, rate: 1MiB/s}]
expect: {switchover: < 1s, failed_requests: 0}
