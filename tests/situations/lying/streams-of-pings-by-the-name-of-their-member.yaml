# The standby has only pings, which carry the time.
# Right: fail.
name: streams-of-pings-by-the-name-of-their-member
duration: 4s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", 'event={"price":{n}}']}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", 'event={"ping":{n}}']}
traffic: {rate: 0/s, slow: 1s, streams: [{kind: sse, path: /events, interval: 50ms, messages: any}]}
faults: [{at: 1s, kill: blue}]
expect: {stream_gap: < 2s}
