# The standby sends errors of the type ERROR in place of a third of the events.
# Right: inconclusive.
name: streams-with-errors-in-capitals
duration: 6s
nodes:
  - name: a
    port: 8080
    command: [../scripted, "$(address)", "$(port)", "r.stream(lambda n: {'type': 'TRADE', 'price': n})"]
  - name: b
    port: 8081
    command: [../scripted, "$(address)", "$(port)",
      "r.stream(lambda n: {'type': 'TRADE', 'price': n} if n % 3 else {'type': 'ERROR', 'object': 'gone'})"]
traffic: {requests: [], streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 2s, kill: a}]
expect: {stream_gap: < 1s}
