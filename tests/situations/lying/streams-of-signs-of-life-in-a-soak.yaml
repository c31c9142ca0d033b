# Nothing is done to the server. Its feed stops by itself, and only signs of life go on.
# Right: inconclusive.
name: streams-of-signs-of-life-in-a-soak
warmup: 0s
duration: 6s
nodes:
  - {name: blue, port: 8080,
     command: [../server, "$(address)", "$(port)", 'event={"event":{n}}', numbers=2.5]}
traffic: {rate: 0/s, streams: [{kind: sse, path: /events, interval: 50ms}]}
expect: {stream_gap: < 1s, stream_lost: 0}
