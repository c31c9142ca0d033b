# The one node that the client asks refuses every newcomer for 1.5 s.
# Right: inconclusive.
name: dark-for-a-client-that-knows-one-node
duration: 4s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", closes=1.5]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)"]}
client: {profile: none}
traffic: {rate: 20/s, requests: [{path: /items}]}
faults: [{at: 500ms, restart: blue}]
expect: {downtime: < 1s}
