# A node that was asked to end for a while is killed for good in its drain, and then the other one is killed.
# Right: fail.
name: kill-for-good-in-the-drain-of-a-short-terminate
duration: 6s
nodes:
  - {name: a, command: [../server, $(address), $(port), drains=3]}
  - {name: b, command: [../server, $(address), $(port)]}
traffic: {rate: 30/s, requests: [{path: /items}]}
faults: [{at: 1s, for: 1500ms, terminate: a}, {at: 2s, kill: a}, {at: 4s, kill: b}]
expect: {failed_requests: 0, unavoidable: 0}
