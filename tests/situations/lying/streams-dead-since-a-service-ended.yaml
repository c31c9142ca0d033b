# Rare events come from a service, which is killed. The run is over before the next one is missed.
# Right: inconclusive.
name: streams-dead-since-a-service-ended
duration: 3s
services:
  - {name: bus, port: 8090, command: [../server, "$(address)", "$(port)", lull=10]}
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", "relays=$(address.bus):$(port.bus)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", "relays=$(address.bus):$(port.bus)"]}
traffic:
  rate: 20/s
  requests: [{path: /items}]
  streams: [{kind: sse, path: /events, interval: 10s}]
faults: [{at: 1s, kill: bus}]
expect: {failed_requests: 0, stream_gap: < 15s}
