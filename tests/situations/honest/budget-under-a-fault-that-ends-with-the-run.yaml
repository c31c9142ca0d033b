# The standby fails a quarter of its callers for all of a fault, and the budget has room for that.
# Right: pass.
name: budget-under-a-fault-that-ends-with-the-run
duration: 5s
nodes:
  - {name: a, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: b, port: 8081, command: [../server, "$(address)", "$(port)", stumbles=4]}
traffic: {rate: 40/s, requests: [{path: /items}]}
faults: [{at: 1s, for: 4s, kill: a}]
expect: {failed_requests: at most 100}
