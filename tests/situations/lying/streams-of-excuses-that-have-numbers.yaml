# Each message has the next number, and those of green say that it has no data.
# Right: inconclusive.
name: streams-of-excuses-that-have-numbers
duration: 4s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)",
     'event={"event":{n},"type":"trade"}', resumes=yes]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)",
     'event={"event":{n},"type":"unavailable"}', resumes=yes]}
traffic: {rate: 10/s, requests: [{path: /items}], streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 1s, kill: blue}]
expect: {stream_gap: < 2s, failed_requests: 0, stream_lost: 0, stream_duplicated: 0}
