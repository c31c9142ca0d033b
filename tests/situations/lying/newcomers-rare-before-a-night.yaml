# At 100/s a deploy closes the port for 1.5 s; as the load falls to 0.2/s later, no newcomer comes.
# Right: inconclusive.
name: newcomers-rare-before-a-night
duration: 5s
nodes: [{name: a, command: [../moody, $(address), $(port), conf=$(dir)/a]}]
client: {profile: none}
traffic: {rate: [100/s, {at: 4800ms, rate: 0.2/s}], requests: [{path: /items}]}
faults:
  - {at: 1500ms, run: [../sway, a, listen=no, --, sleep, "1.5", --, a], settle: 1s, inside: true}
expect: {failed_requests: 0}
