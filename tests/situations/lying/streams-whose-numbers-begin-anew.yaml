# Each connection counts from 1, so the client throws the new events of green away as known ones.
# Right: inconclusive.
name: streams-whose-numbers-begin-anew
duration: 5s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", 'event={"event":{n}}']}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", 'event={"event":{n}}']}
traffic: {rate: 10/s, requests: [{path: /items}], streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 500ms, kill: blue}]
expect: {stream_lost: 0, stream_duplicated: 0, failed_requests: 0}
