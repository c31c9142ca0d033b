# A deploy closes the port for 1.5 s at 50/s; downtime is tight and outage wide.
# Right: inconclusive.
name: newcomers-outage-wide
duration: 4s
nodes: [{name: a, command: [../moody, $(address), $(port), conf=$(dir)/a]}]
client: {profile: none}
traffic: {rate: 50/s, requests: [{path: /items}]}
faults:
  - at: 1s
    run: [../sway, a, listen=no, --, sleep, "1.5", --, a]
    settle: 1s
    inside: true
expect: {downtime: < 500ms, outage: < 3s}
