# All connections are cut off from a client that never retries.
# Right: fail.
name: cut-off-before-a-client-that-never-retries
nodes: [{name: a}, {name: b}]
duration: 6s
client: {retry: {attempts: 1}}
traffic: {rate: 20/s}
faults: [{at: 1s, for: 4s, cut_off: a}]
expect: {switchover: < 1s, failed_requests: 0}
