# Heartbeats tell the newest number of the log, and every event comes.
# Right: pass.
name: streams-whose-heartbeats-tell-the-last-event
duration: 2s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)",
     'event={"event":{n}}', resumes=yes, echoes=yes]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)",
     'event={"event":{n}}', resumes=yes, echoes=yes]}
traffic: {rate: 10/s, requests: [{path: /items}], streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 500ms, kill: blue}]
expect: {stream_gap: < 2s, failed_requests: 0, stream_lost: 0, stream_duplicated: 0}
