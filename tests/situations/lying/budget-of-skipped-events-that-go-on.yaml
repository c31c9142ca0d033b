# The standby leaves out every second event, for good.
# Right: inconclusive.
name: budget-of-skipped-events-that-go-on
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", 'event={"event":{n}}']}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", strides=2,
     first=60, 'event={"event":{n}}']}
traffic: {rate: 10/s, requests: [{path: /items}], streams: [{kind: sse, path: /events, interval: 200ms}]}
faults: [{at: 500ms, kill: blue}]
expect: {stream_lost: at most 500, stream_gap: < 2s, failed_requests: 0}
