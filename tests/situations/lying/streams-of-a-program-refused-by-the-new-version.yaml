# The new version refuses streams, and the client, a program, takes them elsewhere.
# Right: inconclusive.
name: streams-of-a-program-refused-by-the-new-version
duration: 4s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", cuts=yes, resumes=yes]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", resumes=yes]}
client: {exec: [../../clients/echo]}
traffic: {rate: 0/s, slow: 1500ms, streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 500ms, upgrade: blue, each: 2s, to: {command: [../server, $(address), $(port), streams=401]}}]
expect: {stream_gap: < 2s}
