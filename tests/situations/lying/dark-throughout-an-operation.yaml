# The only node is dead from before an operation until after it, so no wait tells anything of that.
# Right: inconclusive.
name: dark-throughout-an-operation
duration: 4s
nodes: [{name: blue, port: 8080, command: [../server, $(address), $(port)]}]
client: {profile: none}
traffic: {rate: 20/s, slow: 1s, requests: [{path: /items}]}
faults:
  - {at: 1200ms, run: ["true"], settle: 200ms, within: 3s, inside: true,
     expect: {worst_latency: 1500ms}}
  - {at: 1s, kill: blue}
expect: {failed_requests: 0, unavoidable: 200}
