# Requests move when the port closes, and the stream when the process ends.
# Right: pass.
name: streams-follow-requests-after-a-drain
duration: 5s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", closes=1.5, cuts=yes, resumes=yes]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", resumes=yes]}
client: {exec: [../../clients/echo, --bad=begins-anew]}
traffic: {rate: 20/s, slow: 1500ms, requests: [{path: /items}],
  streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 500ms, for: 3500ms, terminate: blue}]
expect: {switchover: < 2s}
