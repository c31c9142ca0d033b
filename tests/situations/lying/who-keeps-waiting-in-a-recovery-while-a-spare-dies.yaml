# One caller in five waits for good since just after dark time, and a spare dies shortly before the end.
# Right: inconclusive.
name: who-keeps-waiting-in-a-recovery-while-a-spare-dies
duration: 6s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", dozes=5]}
  - {name: spare, port: 8082, command: [../server, "$(address)", "$(port)"]}
traffic: {rate: 30/s, slow: 250ms, requests: [{path: /items}]}
faults: [{at: 503ms, for: 150ms, pause: all}, {at: 1s, kill: blue}, {at: 4500ms, kill: spare}]
expect: {slow_requests: 80, failed_requests: 2}
