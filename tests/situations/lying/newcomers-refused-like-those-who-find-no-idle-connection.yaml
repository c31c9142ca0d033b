# A deploy closes the port and slows the server for 140 requests, so that some need a new connection and fail.
# Right: inconclusive.
name: newcomers-refused-like-those-who-find-no-idle-connection
duration: 5s
nodes: [{name: a, command: [../moody, $(address), $(port), conf=$(dir)/a, delay=0.1]}]
client: {profile: none}
traffic: {rate: 100/s, slow: 400ms, requests: [{path: /items}]}
faults:
  - {at: 1500ms, run: [../sway, a, listen=no, delay=0.17, lasts=140], settle: 1s, inside: true}
expect: {failed_requests: at most 110, downtime: < 3s}
