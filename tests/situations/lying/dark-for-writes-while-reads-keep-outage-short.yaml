# All nodes refuse writes while reads keep the outage short.
# Right: inconclusive.
name: dark-for-writes-while-reads-keep-outage-short
traffic: {requests: [{method: POST, path: /api/reservations, body: {seat: "$(request)"}},{path: /api/providers}]}
faults: [{at: 2s, wrong_role: all}]
expect: {outage: <1s, failed_requests: 0}
