# The backup names its events with another version, which no listener hears.
# Right: inconclusive.
name: event-type-of-next-version
seed: 1
duration: 6s
nodes:
  - name: a
    port: 8080
    command: [../server, "$(address)", "$(port)", named=price.v1]
  - name: b
    port: 8081
    command: [../server, "$(address)", "$(port)", named=price.v2]
faults: [{at: 2s, kill: a}]
traffic: {requests: [], streams: [{kind: sse, path: /events, interval: 100ms}]}
expect: {stream_gap: 2s}
