# A write is sent again, and the node that has it too stays frozen until the end.
# Right: fail.
name: writes-repeated-past-a-node-frozen-for-good
duration: 6s
nodes: [{name: a}, {name: b}]
client: {retry: {methods: all}}
traffic: {rate: 20/s, requests: [{method: POST, path: /api/reservations, body: {seat: $(request)}}]}
faults: [{at: 1s, pause: a}]
expect: {duplicates: 0, failed_requests: 0}
