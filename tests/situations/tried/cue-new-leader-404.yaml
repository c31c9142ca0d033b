# The second kill waits for a new leader, and the others say 404.
# Right: inconclusive.
name: cue-new-leader-404
duration: 5s
nodes:
  - {name: a, command: [../moody, $(address), $(port)]}
  - {name: b, command: [../moody, $(address), $(port), status=404]}
  - {name: c, command: [../moody, $(address), $(port), status=404]}
traffic: {rate: 10/s, requests: [{path: /items}]}
faults: [{at: 1s, kill: a}, {after: kill-1, when: new_leader, kill: current}]
expect: {failed_requests: 0, answered_4xx: 50}
