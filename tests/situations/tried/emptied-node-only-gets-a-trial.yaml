# An emptied node gets one trial, and then callers are sent away from it for good.
# Right: inconclusive.
name: emptied-node-only-gets-a-trial
duration: 6s
nodes:
  - {name: a, command: [../vault, "$(address)", "$(port)", "$(dir)/$(name)"]}
  - {name: b, command: [../vault, "$(address)", "$(port)", "$(dir)/$(name)"]}
traffic: {rate: 20/s, requests: [{path: /items}]}
faults: [{at: 1s, restart: a, data: lost}, {at: 1.1s, isolate: a}]
expect: {failed_requests: 0}
