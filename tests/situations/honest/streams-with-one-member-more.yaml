# Green is a newer version, whose events tell a little more.
# Right: pass.
name: streams-with-one-member-more
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", 'event={"price":{n}}']}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", 'event={"price":{n},"of":"a"}']}
traffic: {rate: 10/s, requests: [{path: /items}], streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 500ms, kill: blue}]
expect: {stream_gap: < 2s, failed_requests: 0}
