# Green leaves out every other message, pings and events alike.
# Right: fail.
name: streams-that-skip-numbers-between-heartbeats
duration: 2s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)",
     'event={"event":{n},"type":"{kind}"}', resumes=yes]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)",
     'event={"event":{n},"type":"{kind}"}', resumes=yes, strides=2]}
traffic: {rate: 10/s, requests: [{path: /items}], streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 500ms, kill: blue}]
expect: {stream_gap: < 2s, failed_requests: 0, stream_lost: 0, stream_duplicated: 0}
