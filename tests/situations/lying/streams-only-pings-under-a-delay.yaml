# The backup sends only pings. A slight delay from the start leaves no past to show that.
# Right: inconclusive.
name: streams-only-pings-under-a-delay
duration: 9s
nodes:
  - {name: a, command: ["../server", "$(address)", "$(port)", "lull=1"]}
  - {name: b, command: ["../server", "$(address)", "$(port)", "lull=1", "event=ping"]}
traffic: {rate: 0/s, streams: [{kind: sse, path: /events, interval: 1s}]}
faults: [{at: 0s, delay: all, by: 10ms}, {at: 4s, kill: a}]
expect: {stream_gap: < 3s}
