# Green counts the events of each connection from 0, and callers get nothing new for seconds.
# Right: inconclusive.
name: streams-that-count-from-0-again
duration: 7s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", 'event={"event":{n}}']}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", 'event={"event":{n}}', first=0]}
traffic: {rate: 10/s, requests: [{path: /items}], streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 1500ms, kill: blue}]
expect: {stream_switchover: < 1s, failed_requests: 0}
