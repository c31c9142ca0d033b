# Each write has a list for its body, which stubs refuse before and after the kill.
# Right: inconclusive.
name: writes-whose-body-is-a-list
duration: 3s
traffic: {rate: 20/s, requests: [{method: POST, path: /api/reservations, body: [1]}]}
faults: [{at: 1s, kill: primary}]
expect: {failed_requests: 2}
