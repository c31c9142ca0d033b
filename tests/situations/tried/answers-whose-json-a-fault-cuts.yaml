# For a second callers get a 200 whose JSON breaks off.
# Right: inconclusive.
name: answers-whose-json-a-fault-cuts
duration: 3s
client: {profile: none}
traffic: {rate: 20/s, requests: [{path: /api/health}]}
faults: [{at: 1s, for: 1s, respond: primary, path: /api/health, status: 200, body: '{"status": "UP", "no'}]
expect: {failed_requests: 0}
