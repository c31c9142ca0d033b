# A node is killed for good while it drains for a restart, and then the other one is killed.
# Right: fail.
name: kill-during-drain
duration: 6s
nodes:
  - {name: a, command: [../server, $(address), $(port), drains=3]}
  - {name: b, command: [../server, $(address), $(port)]}
traffic: {rate: 30/s, requests: [{path: /items}]}
faults: [{at: 1s, restart: a}, {at: 2s, kill: a}, {at: 4s, kill: b}]
expect: {failed_requests: 0, unavoidable: 0}
