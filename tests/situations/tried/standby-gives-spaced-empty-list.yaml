# Callers of the standby get an empty list that is printed with a blank in it.
# Right: inconclusive.
name: standby-gives-spaced-empty-list
duration: 4s
nodes:
  - {name: a, command: [../server, "$(address)", "$(port)", 'body=[ 1, 2, 3 ]']}
  - {name: b, command: [../server, "$(address)", "$(port)", 'body=[ ]']}
traffic: {rate: 30/s, requests: [{path: /items}]}
faults: [{at: 1s, kill: a}]
expect: {switchover: < 1s, failed_requests: 0}
