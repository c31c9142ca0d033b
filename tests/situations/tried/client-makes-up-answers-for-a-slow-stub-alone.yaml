# The first stub answers too late, and the client tells 200 without asking another.
# Right: inconclusive.
name: client-makes-up-answers-for-a-slow-stub-alone
duration: 3s
nodes: [{name: a}, {name: b, stub: {routes: [{get: /api/raft/status, status: 500}]}}]
client: {exec: [../optimist, alone]}
traffic: {rate: 20/s, slow: 1s}
faults: [{at: 1s, slow: a, by: 3s}]
expect: {failed_requests: 0, switchover: < 1s}
