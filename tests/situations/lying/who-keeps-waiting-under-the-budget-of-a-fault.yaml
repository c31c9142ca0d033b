# One caller in five waits for good, and the budget for that is written at the fault.
# Right: inconclusive.
name: who-keeps-waiting-under-the-budget-of-a-fault
duration: 6s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", dozes=5]}
traffic: {rate: 30/s, slow: 250ms, requests: [{path: /items}]}
faults: [{at: 1s, kill: blue, expect: {slow_requests: 80}}]
expect: {failed_requests: 2}
