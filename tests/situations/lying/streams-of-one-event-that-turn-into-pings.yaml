# Blue says the same under one id all the time, which is its feed. Green has only pings.
# Right: fail.
name: streams-of-one-event-that-turn-into-pings
duration: 4s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", resumes=yes, strides=0]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", event=ping]}
traffic: {rate: 0/s, streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 1s, kill: blue}]
expect: {stream_gap: < 1s}
