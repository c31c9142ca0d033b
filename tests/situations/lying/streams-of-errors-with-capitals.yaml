# The standby tells only errors, with names as Go writes them.
# Right: fail.
name: streams-of-errors-with-capitals
duration: 4s
nodes:
  - {name: blue, port: 8080, command: [../server, $(address), $(port), 'event={"Type":"Tick","N":{n}}']}
  - {name: green, port: 8081, command: [../server, $(address), $(port), 'event={"Type":"Error","N":{n}}']}
traffic: {rate: 0/s, streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 1s, kill: blue}]
expect: {stream_gap: < 2s}
