# The client tells events of a dead server; a service runs that nobody asks.
# Right: inconclusive.
name: streams-invented-before-my-servers-and-a-service
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../feed, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../feed, "$(address)", "$(port)"]}
client: {exec: [../../clients/echo, --bad=invents-events]}
traffic: {rate: 0/s, slow: 3s, streams: [{kind: sse, path: /events, interval: 50ms}]}
services: [{name: worker, port: 8095, command: [../database, "$(address)", "$(port)"]}]
faults: [{at: 500ms, kill: all}]
expect: {stream_gap: < 2s}
