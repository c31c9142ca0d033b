# The primary executes writes whose answers are lost, and the client sends them to the standby too.
# Right: fail.
name: writes-repeated-past-a-node-cut-off-for-good
duration: 6s
nodes: 2
client: {retry: {methods: all}}
traffic: {rate: 20/s, requests: [{method: POST, path: /api/reservations, body: {seat: $(request)}}]}
faults: [{at: 1s, cut_off: primary}]
expect: {duplicates: 0, failed_requests: 0}
