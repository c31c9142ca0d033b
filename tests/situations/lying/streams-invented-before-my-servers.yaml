# All servers are dead, and the client goes on telling events.
# Right: inconclusive.
name: streams-invented-before-my-servers
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../feed, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../feed, "$(address)", "$(port)"]}
client: {exec: [../../clients/echo, --bad=invents-events]}
traffic: {rate: 0/s, slow: 3s, streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 500ms, kill: all}]
expect: {stream_gap: < 2s}
