# No connection carries so many bytes, so none is reset.
# Right: inconclusive.
name: health-reset-after-more-than-comes
duration: 4s
nodes: [{name: blue}, {name: green}]
client: {profile: none}
traffic: {rate: 20/s}
faults: [{at: 1s, reset: blue, after_bytes: 1MiB}]
expect: {switchover: < 1s, failed_requests: 0}
