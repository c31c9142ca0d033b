# The numbers of green are behind, so the client throws its new events away as known ones.
# Right: inconclusive.
name: streams-of-a-standby-that-counts-for-itself
duration: 5s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", 'event={"event":{n}}', first=100]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", 'event={"event":{n}}', first=105]}
traffic: {rate: 10/s, requests: [{path: /items}], streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 500ms, kill: blue}]
expect: {stream_lost: 0, stream_duplicated: 0, failed_requests: 0}
