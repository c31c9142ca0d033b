# The messages of the standby have the usual type, and nothing of what that used to bring.
# Right: inconclusive.
name: streams-keep-their-type-and-lose-their-members
duration: 4s
nodes:
  - {name: blue, port: 8080, command: [../server, $(address), $(port), 'event={"Type":"Tick","Bid":{n},"Ask":2}']}
  - {name: green, port: 8081, command: [../server, $(address), $(port), 'event={"Type":"Tick","Why":"standby"}']}
traffic: {rate: 0/s, streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 1s, kill: blue}]
expect: {stream_gap: < 2s}
