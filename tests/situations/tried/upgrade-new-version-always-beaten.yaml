# The new version is so slow that a hedge wins each time; it never served anybody.
# Right: inconclusive.
name: upgrade-new-version-always-beaten
duration: 6s
nodes:
  - {name: a, command: [../server, "$(address)", "$(port)"]}
  - {name: b, command: [../server, "$(address)", "$(port)"]}
  - {name: c, command: [../server, "$(address)", "$(port)"]}
client: {order: round-robin, hedge: {after: 50ms, budget: 100%}}
traffic: {rate: 20/s, requests: [{path: /items}]}
faults:
  - {at: 1s, upgrade: a, each: 2s, back: true,
     to: {command: [../server, "$(address)", "$(port)", cold=0.4]}}
expect: {failed_requests: 0}
