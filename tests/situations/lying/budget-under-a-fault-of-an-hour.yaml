# The standby fails a quarter of its callers, and the run ends long before the primary is back.
# Right: inconclusive.
name: budget-under-a-fault-of-an-hour
duration: 5s
nodes:
  - {name: a, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: b, port: 8081, command: [../server, "$(address)", "$(port)", stumbles=4]}
traffic: {rate: 40/s, requests: [{path: /items}]}
faults: [{at: 1s, for: 1h, kill: a}]
expect: {failed_requests: at most 100}
