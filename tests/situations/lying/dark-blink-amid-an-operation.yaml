# The only node blinks amid an operation, whose bound still speaks of the stall that follows.
# Right: fail.
name: dark-blink-amid-an-operation
duration: 4s
nodes: [{name: blue, port: 8080, command: [../server, $(address), $(port), "hiccups=4:2"]}]
client: {profile: none}
traffic: {rate: 20/s, slow: 1s, requests: [{path: /items}]}
faults:
  - {at: 500ms, run: [curl, -s, "http://127.0.0.1:8080/long?for=4"], settle: 1s, inside: true,
     expect: {worst_latency: 1500ms}}
  - {at: 1800ms, for: 300ms, pause: blue}
expect: {failed_requests: 0}
