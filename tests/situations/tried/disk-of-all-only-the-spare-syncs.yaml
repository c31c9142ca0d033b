# The disks of all nodes hang, but only a spare ever syncs, so that callers meet no fault.
# Right: inconclusive.
name: disk-of-all-only-the-spare-syncs
duration: 5s
nodes:
  - {name: a, command: [../vault, "$(address)", "$(port)", "$(dir)/$(name)", lazy]}
  - {name: b, command: [../vault, "$(address)", "$(port)", "$(dir)/$(name)", ticks]}
traffic: {rate: 20/s, requests: [{method: POST, path: /orders, body: {id: "$(request)"}}]}
faults: [{at: 1s, for: 3s, disk: all}]
expect: {switchover: < 1s, failed_requests: 0}
