# Requests move to green, which refuses streams. These stay with the draining node, and it is back at once.
# Right: inconclusive.
name: streams-wait-out-a-restart-beside-requests
duration: 5s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", closes=1.5, cuts=yes, resumes=yes]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", streams=401]}
client: {exec: [../../clients/echo, --bad=begins-anew]}
traffic: {rate: 20/s, slow: 1500ms, requests: [{path: /items}],
  streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 500ms, restart: blue}]
expect: {switchover: < 2s}
