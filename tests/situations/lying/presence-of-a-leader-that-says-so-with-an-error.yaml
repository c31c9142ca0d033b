# Two say that they lead. The one that serves callers does so with a 503, and the other one is killed.
# Right: inconclusive.
name: presence-of-a-leader-that-says-so-with-an-error
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", frets=503]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)"]}
traffic: {rate: 20/s, slow: 3s, requests: [{path: /items}]}
leader: {get: /role, field: leads, is: "1"}
faults: [{at: 1s, kill: leader}]
expect: {failed_requests: 0}
