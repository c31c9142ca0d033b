# The client sends on what a node has read. Only a stub never does the work before it hangs.
# Right: inconclusive.
name: writes-again-after-a-hang
client: {retry: {methods: all}}
traffic: {rate: 20/s, requests: [{method: POST, path: /api/reservations, body: {seat: "$(request)"}}]}
faults: [{at: 1s, for: 5s, hang: primary}]
expect: {failed_requests: 0, duplicates: 0}
