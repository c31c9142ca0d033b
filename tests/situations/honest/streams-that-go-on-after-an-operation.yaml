# The run lasts until a rare event shows that the stream has outlived a reload.
# Right: pass.
name: streams-that-go-on-after-an-operation
duration: 6s
nodes:
  - {name: web, port: 8080, command: [../server, "$(address)", "$(port)", lull=5]}
client: {profile: none}
traffic: {rate: 10/s, requests: [{path: /}], streams: [{kind: sse, path: /events, interval: 5s}]}
faults:
  - {at: 1s, run: [curl, -s, "http://127.0.0.1:8080/reload"], settle: 1s, within: 4s, inside: true}
expect: {stream_gap: < 7s, failed_requests: 0}
