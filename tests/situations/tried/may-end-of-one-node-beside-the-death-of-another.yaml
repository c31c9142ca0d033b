# The standby dies of its new callers, and only the third node may end.
# Right: inconclusive.
name: may-end-of-one-node-beside-the-death-of-another
duration: 4s
nodes:
  - {name: a, command: [../server, $(address), $(port)]}
  - {name: b, command: [../server, $(address), $(port), bears=10]}
  - {name: c, command: [../server, $(address), $(port)], may_end: true}
traffic: {rate: 30/s, requests: [{path: /}]}
faults: [{at: 1s, kill: a}]
expect: {failed_requests: 0, switchover: < 1s}
