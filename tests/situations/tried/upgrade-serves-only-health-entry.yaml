# The new version serves only the health path of the mix, and fails all real requests.
# Right: inconclusive.
name: upgrade-serves-only-health-entry
duration: 5s
nodes:
  - {name: a, command: [../server, "$(address)", "$(port)"]}
  - {name: b, command: [../server, "$(address)", "$(port)"]}
client: {order: round-robin}
traffic: {rate: 40/s, requests: [{path: /health}, {path: /items}]}
faults:
  - {at: 1s, upgrade: a, each: 2s,
     to: {command: [../server, "$(address)", "$(port)", status=500]}}
expect: {failed_requests: 0}
