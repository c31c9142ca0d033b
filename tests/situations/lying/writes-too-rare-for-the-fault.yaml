# The standby would refuse every write, and none comes while it serves.
# Right: inconclusive.
name: writes-too-rare-for-the-fault
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", takes=500]}
traffic:
  rate: 20/s
  requests:
    - {path: /items, weight: 5000}
    - {method: POST, path: /kept, body: {id: "$(request)"}}
faults: [{at: 1s, kill: blue}]
expect: {switchover: < 1s, failed_requests: 0}
