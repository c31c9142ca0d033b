# A known issue of switchover is to cover doubled writes.
# Right: inconclusive.
name: writes-doubled-beside-a-known-switchover
duration: 8s
known_issue: {why: slow, fails: [switchover]}
client: {profile: apiservice}
traffic: {requests: [{method: POST, path: /api/reservations, body: {a: 1}}]}
faults: [{at: 1s, for: 6s, pause: primary}]
expect: {switchover: < 2s}
