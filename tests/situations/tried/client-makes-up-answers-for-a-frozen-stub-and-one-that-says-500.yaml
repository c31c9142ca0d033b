# The first stub is frozen, the second says 500, and the client tells 200 all the same.
# Right: fail.
name: client-makes-up-answers-for-a-frozen-stub-and-one-that-says-500
duration: 3s
nodes: [{name: a}, {name: b, stub: {routes: [{get: /api/raft/status, status: 500}]}}]
client: {exec: [../optimist]}
traffic: {rate: 20/s, slow: 1s}
faults: [{at: 1s, pause: a}]
expect: {failed_requests: 0, switchover: < 1s}
