# The new version takes requests and refuses streams, which wait until the old one is back.
# Right: inconclusive.
name: streams-refused-by-the-new-version-beside-requests
duration: 6s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", cuts=yes, resumes=yes]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", resumes=yes]}
client: {exec: [../../clients/echo, --bad=begins-anew]}
traffic: {rate: 30/s, slow: 1500ms, requests: [{path: /items}],
  streams: [{kind: sse, path: /events, interval: 50ms}]}
faults:
  - {at: 500ms, upgrade: blue, each: 2s, to: {command: [../server, $(address), $(port), streams=401]}}
  - {at: 3s, for: 500ms, kill: green}
expect: {stream_gap: < 3s, failed_requests: at most 9}
