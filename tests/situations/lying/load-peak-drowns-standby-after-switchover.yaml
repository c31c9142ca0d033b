# A later peak drowns the standby after a quick switchover.
# Right: fail.
name: load-peak-drowns-standby-after-switchover
traffic: {rate: [100/s, {at: 6s, rate: 300/s},{at: 7s, rate: 100/s}]}
nodes: [{name: a},{name: b, stub: {capacity: 150/s, queue: 10}}]
faults: [{at: 2s, kill: a}]
expect: {switchover.p95: <1s, failed_requests: 300}
