# The standby fails a quarter of its callers, and the run ends before the fault does.
# Right: inconclusive.
name: budget-under-a-fault-that-outlasts-the-run
duration: 7s
nodes:
  - {name: a, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: b, port: 8081, command: [../server, "$(address)", "$(port)", stumbles=4]}
traffic: {rate: 40/s, requests: [{path: /items}]}
faults: [{at: 2s, for: 6s, kill: a}]
expect: {failed_requests: at most 100}
