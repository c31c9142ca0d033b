# Since its pause the server sends only signs of life. No number is skipped, since none comes.
# Right: inconclusive.
name: streams-of-nothing-but-signs-of-life
warmup: 0s
duration: 4s
nodes:
  - {name: blue, port: 8080,
     command: [../server, "$(address)", "$(port)", 'event={"event":{n}}', numbers=1.5]}
traffic: {rate: 0/s, streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 1s, for: 200ms, pause: blue}]
expect: {stream_gap: < 1s, stream_lost: 0}
