# The new version serves the health path of the mix and fails the other, which the client takes to the old one.
# Right: inconclusive.
name: upgrade-fails-one-entry-of-a-client-that-retries
duration: 5s
nodes:
  - {name: a, command: [../server, "$(address)", "$(port)"]}
  - {name: b, command: [../server, "$(address)", "$(port)"]}
client: {order: round-robin, eject_after: 1000}
traffic: {rate: 40/s, requests: [{path: /health}, {path: /items}]}
faults:
  - {at: 1s, upgrade: a, each: 2s,
     to: {command: [../server, "$(address)", "$(port)", status=500]}}
expect: {failed_requests: 0}
