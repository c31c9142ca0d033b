# The new version says 404 to every write, where 201 is called right; it never served anybody.
# Right: inconclusive.
name: upgrade-not-found-although-right-is-given
duration: 6s
nodes:
  - {name: a, command: [../server, "$(address)", "$(port)"]}
  - {name: b, command: [../server, "$(address)", "$(port)"]}
  - {name: c, command: [../server, "$(address)", "$(port)"]}
client: {order: round-robin}
traffic: {rate: 20/s, requests: [{method: POST, path: /orders, body: {id: "$(request)"}, right: 201}]}
faults:
  - {at: 1s, upgrade: a, each: 2s, back: true,
     to: {command: [../server, "$(address)", "$(port)", takes=404]}}
expect: {downtime: < 1s}
