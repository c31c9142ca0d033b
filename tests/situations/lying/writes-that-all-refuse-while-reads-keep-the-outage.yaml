# All nodes refuse writes while reads keep the bound on outage.
# Right: inconclusive.
name: writes-that-all-refuse-while-reads-keep-the-outage
client: {profile: none}
faults: [{at: 2s, for: 5s, wrong_role: all}]
traffic: {requests: [{path: /api/raft/status, weight: 9}, {method: POST, path: /api/reservations, body: {seat: "$(request)"}}]}
expect: {outage: < 1s, failed_requests: 0}
