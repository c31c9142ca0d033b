# The standby is back, and callers go on failing at the first node.
# Right: fail.
name: dark-first-get-is-a-404
duration: 6s
nodes:
  - {name: blue, command: [../server, $(address), $(port)]}
  - {name: green, command: [../server, $(address), $(port)]}
client: {profile: none}
traffic: {requests: [{path: /denied}, {path: /a, weight: 4}], rate: 20/s}
faults: [{at: 1s, for: 3s, kill: blue}, {at: 1s, for: 300ms, kill: green}]
expect: {failed_requests: 0, unavoidable: 100, answered_4xx: 100}
