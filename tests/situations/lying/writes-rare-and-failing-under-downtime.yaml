# Rare writes fail for seconds and weigh little in downtime.
# Right: inconclusive.
name: writes-rare-and-failing-under-downtime
traffic: {requests: [{method: POST, path: /api/reservations, body: {seat: "$(request)"}},{path: /api/providers, weight: 30}]}
faults: [{at: 2s, for: 6s, respond: all, path: /api/reservations, status: 503, ratio: 60%}]
expect: {downtime: <500ms}
