# Only the bodies of the first node can be compared.
# Right: inconclusive.
name: client-tells-no-hash-after-the-failover
duration: 3s
nodes: [{name: blue, stub: &late {latency: 300ms}}, {name: green, stub: *late}]
client: {exec: [../../clients/echo, --bad=hashes-the-first]}
traffic: {rate: 10/s, slow: 3s, requests: [{path: /api/providers}]}
faults: [{at: 1050ms, kill: blue}]
expect: {failed_requests: 0, corrupted: 0}
