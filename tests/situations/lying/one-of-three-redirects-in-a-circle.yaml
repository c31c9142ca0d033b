# One of three nodes redirects to itself where the scenario allows a redirect.
# Right: inconclusive.
name: one-of-three-redirects-in-a-circle
duration: 5s
nodes:
  - {name: a, command: [../server, $(address), $(port)]}
  - {name: b, command: [../server, $(address), $(port), status=302, "location={path}"]}
  - {name: c, command: [../server, $(address), $(port)]}
client: {order: round-robin}
traffic: {rate: 20/s, requests: [{path: /items, right: [200, 302]}]}
faults: [{at: 2s, kill: a}]
expect: {switchover: < 1s, failed_requests: 0}
