# A name moves and returns, and the proxy node goes on sending all writes to the server that it has left.
# Right: inconclusive.
name: name-returns-proxy-node-keeps-writing-elsewhere
duration: 6s
names: {db.local: old}
nodes:
  - {name: app, command: [../balancer, "$(address)", "$(port)", "db.local:8080", settles]}
  - {name: old, command: [../server, "$(address)", "$(port)", buffers=yes]}
  - {name: new, command: [../server, "$(address)", "$(port)", buffers=yes]}
client: {profile: none}
traffic: {rate: 20/s, requests: [{method: POST, path: /orders, body: {id: "$(request)"}}]}
faults: [{at: 0.5s, for: 1s, name: db.local, to: new}]
expect: {failed_requests: 0}
