# The name moves for a while to a node that says 404 to all; it counts as followed in time.
# Right: inconclusive.
name: name-moves-to-node-that-says-not-found
duration: 5s
names: {db.local: a}
nodes:
  - {name: a, command: [../server, "$(address)", "$(port)"]}
  - {name: b, command: [../server, "$(address)", "$(port)", takes=404]}
client: {exec: [../../clients/by-name, writes]}
traffic: {rate: 20/s, requests: [{method: POST, path: /orders, body: {id: "$(request)"}}]}
faults: [{at: 1s, for: 2500ms, name: db.local, to: b}]
expect: {switchover: < 1s, downtime: < 3s}
