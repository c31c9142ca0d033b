# The name moves to a node that lacks all earlier writes, with a client that is said to spread load.
# Right: inconclusive.
name: name-moves-to-empty-node-spread
duration: 6s
names: {db.local: a}
nodes:
  - {name: a, command: [../vault, "$(address)", "$(port)", "$(dir)/$(name)"]}
  - {name: b, command: [../vault, "$(address)", "$(port)", "$(dir)/$(name)"]}
client: {exec: [../../clients/by-name, writes, entry=/items], order: round-robin}
traffic: {rate: 20/s, requests: [{path: /items, weight: 12}, {method: POST, path: /orders, body: {id: "$(request)"}}]}
verify: {get: "/kept/$(request)", field: seat}
faults: [{at: 3s, name: db.local, to: b}]
expect: {lost: 0, failed_requests: 0}
