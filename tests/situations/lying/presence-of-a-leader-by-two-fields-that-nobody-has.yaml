# Both fields are misspelt, so they are the same at each node: missing.
# Right: inconclusive.
name: presence-of-a-leader-by-two-fields-that-nobody-has
duration: 2s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)"]}
traffic: {rate: 20/s, requests: [{path: /items}]}
leader: {get: /role, field: rol, same_as: leder}
faults: [{at: 700ms, kill: leader}]
expect: {failed_requests: at most 3}
