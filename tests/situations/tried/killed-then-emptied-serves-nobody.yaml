# A node is killed, later comes back without its data, and no caller returns to it.
# Right: inconclusive.
name: killed-then-emptied-serves-nobody
duration: 6s
nodes:
  - {name: a, command: [../vault, "$(address)", "$(port)", "$(dir)/$(name)"]}
  - {name: b, command: [../vault, "$(address)", "$(port)", "$(dir)/$(name)"]}
client: {failback: sticky}
traffic: {rate: 20/s, requests: [{path: /items}]}
faults: [{at: 1s, kill: a}, {at: 3s, restart: a, data: lost}]
expect: {failed_requests: 0}
