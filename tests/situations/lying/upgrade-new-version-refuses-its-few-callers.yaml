# The new version says 404 to each of its few callers, and is taken back; no request counts as failed.
# Right: inconclusive.
name: upgrade-new-version-refuses-its-few-callers
duration: 6s
nodes:
  - {name: a, command: [../server, "$(address)", "$(port)"]}
  - {name: b, command: [../server, "$(address)", "$(port)"]}
  - {name: c, command: [../server, "$(address)", "$(port)"]}
client: {order: round-robin}
traffic: {rate: 10/s, requests: [{method: POST, path: /orders, body: {id: "$(request)"}}]}
faults:
  - {at: 1s, upgrade: a, each: 2s, back: true,
     to: {command: [../server, "$(address)", "$(port)", takes=404]}}
expect: {failed_requests: 0}
