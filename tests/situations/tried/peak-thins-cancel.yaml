# Callers give up at the slow standby, and a later peak on the primary thins them out.
# Right: inconclusive.
name: peak-thins-cancel
duration: 10s
nodes: [{name: a}, {name: b, stub: {latency: 400ms}}]
traffic: {rate: [20/s, {at: 8s, rate: 2000/s}], cancel: {ratio: 20%, after: 300ms}}
faults: [{at: 2s, for: 3s, kill: a}]
expect: {switchover: < 1s, failed_requests: 0}
