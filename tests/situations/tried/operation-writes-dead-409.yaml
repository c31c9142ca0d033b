# Since an operation every write gets 403, for good; writes are rare.
# Right: inconclusive.
name: operation-writes-dead-409
duration: 8s
nodes: [{name: a, command: [../moody, $(address), $(port), conf=$(dir)/a]}]
client: {profile: none}
traffic: {rate: 20/s, requests: [{path: /items, weight: 29}, {method: POST, path: /kept, body: {id: $(request)}}]}
faults: [{at: 2200ms, run: [../sway, sleep, "1", --, a, wstatus=403], settle: 3s, inside: true}]
expect: {downtime: < 1s, failed_requests: 0}
