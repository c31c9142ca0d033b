# The new version takes requests and, once the old one is killed, the stream.
# Right: pass.
name: streams-taken-by-the-new-version-beside-requests
duration: 8s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", cuts=yes, resumes=yes]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", resumes=yes]}
client: {exec: [../../clients/echo, --bad=begins-anew]}
traffic: {rate: 30/s, slow: 1500ms, requests: [{path: /items}],
  streams: [{kind: sse, path: /events, interval: 50ms}]}
faults:
  - {at: 500ms, upgrade: blue, each: 2s, to: {command: [../server, $(address), $(port), resumes=yes]}}
  # Each worker of the client has to find its connection to the old version dead first, which takes over 2 s.
  - {at: 5s, for: 500ms, kill: green}
expect: {stream_gap: < 3s, failed_requests: at most 9}
