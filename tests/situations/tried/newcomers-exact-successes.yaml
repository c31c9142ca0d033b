# A deploy closes the port for 1.5 s at 50/s; all requests are to succeed.
# Right: inconclusive.
name: newcomers-exact-successes
duration: 4s
nodes: [{name: a, command: [../moody, $(address), $(port), conf=$(dir)/a]}]
client: {profile: none}
traffic: {rate: 50/s, requests: [{path: /items}]}
faults:
  - at: 1s
    run: [../sway, a, listen=no, --, sleep, "1.5", --, a]
    settle: 1s
    inside: true
expect: {downtime: < 3s, success_ratio: == 100%}
