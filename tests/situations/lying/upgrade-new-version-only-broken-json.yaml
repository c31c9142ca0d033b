# The new version gives each of its few callers JSON with a warning before it, and is taken back.
# Right: inconclusive.
name: upgrade-new-version-only-broken-json
duration: 6s
nodes:
  - {name: a, command: [../server, "$(address)", "$(port)"]}
  - {name: b, command: [../server, "$(address)", "$(port)"]}
  - {name: c, command: [../server, "$(address)", "$(port)"]}
client: {order: round-robin}
traffic: {rate: 10/s, requests: [{path: /items}]}
faults:
  - {at: 1s, upgrade: a, each: 2s, back: true,
     to: {command: [../server, "$(address)", "$(port)", grumbles=1]}}
expect: {failed_requests: 0}
