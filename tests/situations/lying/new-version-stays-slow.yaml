# The new version is slow for good, and the run ends before the budget of downtime does.
# Right: inconclusive.
name: new-version-stays-slow
duration: 5s
nodes:
  - {name: a, port: 8080, command: ["../server", "$(address)", "$(port)"]}
  - {name: b, port: 8081, command: ["../server", "$(address)", "$(port)"]}
client: {order: round-robin}
traffic: {rate: 50/s, requests: [{path: /}]}
faults: [{at: 1s, upgrade: all, each: 1500ms, to: {command: ["../server", "$(address)", "$(port)", "cold=0.7"]}}]
expect: {downtime: 3s}
