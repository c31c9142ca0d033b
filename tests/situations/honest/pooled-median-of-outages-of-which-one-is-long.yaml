# Two kills cost nothing, and one freeze stops all requests for 1.5 s.
# Right: pass.
name: pooled-median-of-outages-of-which-one-is-long
duration: 10s
nodes: 4
traffic: {requests: [{path: /api/providers}, {path: /api/raft/status}]}
faults: [{at: 1s, pause: current}, {at: 6s, kill: current}, {at: 8s, kill: current}]
expect: {outage.p50: < 700ms, failed_requests: 0}
