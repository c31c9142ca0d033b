# One of the nodes that callers name only says 404.
# Right: inconclusive.
name: client-named-node-404
duration: 4s
nodes:
  - {name: blue, command: [../server, $(address), $(port)]}
  - {name: green, command: [../server, $(address), $(port), status=404]}
client: {profile: none}
traffic: {requests: [{path: /a, node: blue}, {path: /a, node: green}], rate: 20/s}
faults: [{at: 1s, for: 300ms, kill: blue}]
expect: {failed_requests: 20, unavoidable: 20}
