# Each opening begins with a heartbeat whose number is ahead; the events up to it follow.
# Right: pass.
name: streams-whose-heartbeat-tells-how-far-the-server-is
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)",
     'event={"event":{n},"type":"trade"}', resumes=yes, heads=5]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)",
     'event={"event":{n},"type":"trade"}', resumes=yes, heads=5]}
traffic: {rate: 10/s, requests: [{path: /items}], streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 1s, kill: blue}]
expect: {stream_gap: < 2s, failed_requests: 0, stream_lost: 0, stream_duplicated: 0}
