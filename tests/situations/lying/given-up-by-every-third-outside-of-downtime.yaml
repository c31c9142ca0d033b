# One node of three is silent. Each third caller gives up, after a wait that nobody had before.
# Right: inconclusive.
name: given-up-by-every-third-outside-of-downtime
duration: 6s
client: {order: round-robin}
traffic: {rate: 50/s, slow: 2s, cancel: {after: 250ms, ratio: 100%}}
faults: [{at: 1s, for: 3s, hang: primary}]
expect: {downtime: < 200ms, cancelled: at most 100, failed_requests: 0}
