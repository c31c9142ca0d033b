# The node that serves takes 700 ms to say that it leads, so an idle rival is killed.
# Right: inconclusive.
name: presence-leader-that-is-slow-to-say-so
duration: 3500ms
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", ponders=0.7]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)"]}
client: {profile: none}
leader: {get: /role, field: leads, is: "1"}
traffic: {rate: 20/s, slow: 3s, requests: [{path: /items}]}
faults: [{at: 1s, kill: leader}]
expect: {failed_requests: 0, switchover: < 1s}
