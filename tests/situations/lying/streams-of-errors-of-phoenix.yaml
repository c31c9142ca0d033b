# The channel of the standby crashes again and again.
# Right: inconclusive.
name: streams-of-errors-of-phoenix
duration: 4s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", 'event=[1,1,"r","price",{}]']}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", 'event=[1,1,"r","phx_error",{}]']}
traffic: {rate: 0/s, slow: 1s, streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 1s, kill: blue}]
expect: {stream_gap: < 2s}
