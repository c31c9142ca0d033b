# Nothing is done to the nodes, and one answer in ten is an honest 404 all along.
# Right: pass.
name: status-honest-404-in-a-soak
duration: 30s
nodes: [{name: blue, stub: {missing: 10%}}]
traffic: {rate: 10/s, requests: [{path: /api/providers}]}
expect: {failed_requests: 0}
