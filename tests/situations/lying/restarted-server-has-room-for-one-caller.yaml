# The server comes back, and the first caller keeps it from all others.
# Right: inconclusive.
name: restarted-server-has-room-for-one-caller
duration: 3s
nodes: [{name: blue, port: 8080, command: [../server, "$(address)", "$(port)", threads=no]}]
client: {profile: none}
traffic: {rate: 20/s, requests: [{path: /items}]}
faults: [{at: 100ms, for: 200ms, kill: blue}]
expect: {downtime: 2s}
