# A reload silences the streams for good, and the run ends before their next event is due.
# Right: inconclusive.
name: streams-hushed-by-an-operation
duration: 2500ms
nodes:
  - {name: web, port: 8080, command: [../server, "$(address)", "$(port)", lull=5, hushes=yes]}
client: {profile: none}
traffic: {rate: 10/s, requests: [{path: /}], streams: [{kind: sse, path: /events, interval: 5s}]}
faults:
  - {at: 1s, run: [curl, -s, "http://127.0.0.1:8080/reload"], settle: 1s, within: 4s, inside: true}
expect: {stream_gap: < 7s, failed_requests: 0}
