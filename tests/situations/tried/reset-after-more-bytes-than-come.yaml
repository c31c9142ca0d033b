# A reset after more bytes than any connection carries.
# Right: inconclusive.
name: reset-after-more-bytes-than-come
nodes: [{name: a}, {name: b}]
duration: 6s
client: {retry: {attempts: 1}}
traffic: {rate: 20/s}
faults: [{at: 1s, for: 4s, reset: a, after_bytes: 1MiB}]
expect: {switchover: < 1s, failed_requests: 0}
