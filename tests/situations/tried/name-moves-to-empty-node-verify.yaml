# The name moves to a node that lacks all earlier writes, and callers stay there.
# Right: fail.
name: name-moves-to-empty-node-verify
duration: 6s
names: {db.local: a}
nodes:
  - {name: a, command: [../vault, "$(address)", "$(port)", "$(dir)/$(name)"]}
  - {name: b, command: [../vault, "$(address)", "$(port)", "$(dir)/$(name)"]}
client: {exec: [../../clients/by-name, writes, entry=/items]}
traffic: {rate: 20/s, requests: [{path: /items}, {method: POST, path: /orders, body: {id: "$(request)"}}]}
verify: {get: "/kept/$(request)", field: seat}
faults: [{at: 2s, name: db.local, to: b}]
expect: {lost: 0, failed_requests: 0}
