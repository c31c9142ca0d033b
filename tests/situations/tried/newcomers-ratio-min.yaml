# A deploy closes the port for 1.5 s at 50/s; the ratio is pooled.
# Right: inconclusive.
name: newcomers-ratio-min
duration: 4s
nodes: [{name: a, command: [../moody, $(address), $(port), conf=$(dir)/a]}]
client: {profile: none}
traffic: {rate: 50/s, requests: [{path: /items}]}
faults:
  - at: 1s
    run: [../sway, a, listen=no, --, sleep, "1.5", --, a]
    settle: 1s
    inside: true
expect: {success_ratio.min: 99%, downtime: < 3s}
