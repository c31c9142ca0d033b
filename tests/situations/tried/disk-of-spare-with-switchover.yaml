# The disk of a spare hangs, which no caller meets, and a switchover is asked for.
# Right: inconclusive.
name: disk-of-spare-with-switchover
duration: 5s
nodes:
  - {name: a, command: [../vault, "$(address)", "$(port)", "$(dir)/$(name)"]}
  - {name: b, command: [../vault, "$(address)", "$(port)", "$(dir)/$(name)", ticks]}
traffic: {rate: 20/s, requests: [{method: POST, path: /orders, body: {id: "$(request)"}}]}
faults: [{at: 1s, for: 3s, disk: b}]
expect: {switchover: < 1s}
