# Nothing is done to the server, and after a while its callers' token runs out.
# Right: inconclusive.
name: status-sour-in-a-soak
warmup: 0s
duration: 4s
nodes: [{name: blue, port: 8080, command: [../server, "$(address)", "$(port)", sours=2.5]}]
traffic: {rate: 20/s, slow: 3s, requests: [{path: /items}]}
expect: {failed_requests: 0}
