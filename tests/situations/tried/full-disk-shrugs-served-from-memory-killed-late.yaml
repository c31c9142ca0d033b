# A node with a full disk acknowledges writes from memory, and is restarted for them to show.
# Right: fail.
name: full-disk-shrugs-served-from-memory-killed-late
duration: 4s
nodes:
  - {name: a, command: [../vault, "$(address)", "$(port)", "$(dir)/$(name)", shrugs, remembers]}
traffic: {rate: 20/s, requests: [{path: /items}, {method: POST, path: /orders, body: {id: "$(request)"}}]}
verify: {get: "/kept/$(request)", field: seat}
faults: [{at: 1s, for: 1s, disk: a, how: full}, {at: 3.9s, restart: a}]
expect: {lost: 0, downtime: < 1s}
