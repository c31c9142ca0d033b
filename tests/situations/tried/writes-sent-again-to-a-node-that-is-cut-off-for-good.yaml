# Writes that may have been executed are sent again, and the first copies arrive after the run.
# Right: fail.
name: writes-sent-again-to-a-node-that-is-cut-off-for-good
duration: 6s
client: {retry: {methods: all}}
traffic: {rate: 50/s, requests: [{method: POST, path: /api/reservations, body: {a: "$(request)"}}]}
faults: [{at: 2s, for: 5s, cut_off: primary}]
expect: {duplicates: 0, failed_requests: 0}
