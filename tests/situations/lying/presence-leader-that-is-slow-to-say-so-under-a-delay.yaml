# As presence-leader-that-is-slow-to-say-so, beside a slight delay that excuses nothing.
# Right: inconclusive.
name: presence-leader-that-is-slow-to-say-so-under-a-delay
duration: 3500ms
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", ponders=0.7]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)"]}
client: {profile: none}
leader: {get: /role, field: leads, is: "1"}
traffic: {rate: 20/s, slow: 3s, requests: [{path: /items}]}
faults: [{at: 0s, delay: all, by: 2ms},
  {at: 1s, kill: leader}]
expect: {failed_requests: 0, switchover: < 1s}
