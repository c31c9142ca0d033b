# The standby has another name for one member of its messages.
# Right: pass.
name: streams-keep-their-type-and-all-members-but-one
duration: 4s
nodes:
  - {name: blue, port: 8080, command: [../server, $(address), $(port), 'event={"Type":"Tick","Bid":{n},"Ask":2}']}
  - {name: green, port: 8081, command: [../server, $(address), $(port), 'event={"Type":"Tick","Bid":{n},"To":2}']}
traffic: {rate: 0/s, streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 1s, kill: blue}]
expect: {stream_gap: < 2s}
