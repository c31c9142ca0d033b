# Each message has the next number, and every fifth is a ping.
# Right: pass.
name: streams-whose-heartbeats-have-numbers-of-their-own
duration: 2s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)",
     'event={"event":{n},"type":"{kind}"}', resumes=yes]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)",
     'event={"event":{n},"type":"{kind}"}', resumes=yes]}
traffic: {rate: 10/s, requests: [{path: /items}], streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 500ms, kill: blue}]
expect: {stream_gap: < 2s, failed_requests: 0, stream_lost: 0, stream_duplicated: 0}
