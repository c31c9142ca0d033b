# The server is frozen with its start script, although it has a session of its own, and nobody leaves it.
# Right: fail.
name: able-behind-a-start-script
duration: 4s
nodes:
  - {name: blue, port: 8080, command: [../starter, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../starter, "$(address)", "$(port)"]}
client: {profile: none}
traffic: {rate: 20/s, requests: [{path: /items}]}
faults:
  - {at: 1s, for: 1s, pause: blue}
expect: {worst_latency: < 500ms}
