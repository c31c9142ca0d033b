# One answer in twelve of the standby begins with a warning.
# Right: inconclusive.
name: body-that-is-no-json-for-a-few-since-the-failover
duration: 5s
nodes:
  - {name: a, command: [../server, $(address), $(port)]}
  - {name: b, command: [../server, $(address), $(port), grumbles=12]}
traffic: {rate: 20/s, slow: 2s, requests: [{path: /items}]}
faults: [{at: 1s, kill: a}]
expect: {failed_requests: 0}
