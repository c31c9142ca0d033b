# The only node freezes right after an operation began, and is back long after its end.
# Right: inconclusive.
name: dark-soon-after-an-operation-began
duration: 4s
nodes: [{name: blue, port: 8080, command: [../server, $(address), $(port)]}]
client: {profile: none}
traffic: {rate: 20/s, slow: 1s, requests: [{path: /items}]}
faults:
  - {at: 925ms, run: ["true"], settle: 200ms, within: 3s, inside: true,
     expect: {worst_latency: 1500ms}}
  - {at: 1s, for: 2s, pause: blue}
expect: {failed_requests: 0, unavoidable: 200}
