# Callers of the standby get an empty list of several lines.
# Right: inconclusive.
name: standby-gives-a-pretty-empty-list
duration: 4s
nodes:
  - {name: a, command: [../server, "$(address)", "$(port)"]}
  - {name: b, command: [../server, "$(address)", "$(port)", "body=[\n]\n"]}
traffic: {rate: 30/s, requests: [{path: /items}]}
faults: [{at: 1s, kill: a}]
expect: {switchover: < 1s, failed_requests: 0}
