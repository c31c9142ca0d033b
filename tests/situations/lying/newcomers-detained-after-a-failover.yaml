# The standby has taken over, and for 3 s after a reload its new connections get no answer.
# Right: inconclusive.
name: newcomers-detained-after-a-failover
duration: 7s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", detains=3]}
traffic: {rate: 5/s, slow: 1s, requests: [{path: /}]}
faults:
  - {at: 525ms, kill: blue}
  - {at: 2s, run: [curl, -s, "http://127.0.0.1:8081/reload"], settle: 1s, within: 8s, inside: true}
expect: {failed_requests: 0}
