# A cache gives each of two paths its own answer, whatever becomes of the nodes.
# Right: pass.
name: direct-cached-answers-of-two-paths
duration: 3s
nodes:
  - {name: blue, command: [../server, $(address), $(port), 'body={"user": "{path}"}']}
  - {name: green, command: [../server, $(address), $(port), 'body={"user": "{path}"}']}
services:
  - {name: front, port: 8090, command: [../balancer, $(address), $(port), '$(address.blue):$(port.blue)',
       '$(address.green):$(port.green)', caches]}
client: {direct: 'http://127.0.0.1:8090'}
traffic:
  rate: 20/s
  slow: 2s
  requests: [{path: /alice, right: {has: user}}, {path: /bob, right: {has: user}}]
faults: [{at: 1s, kill: blue}]
expect: {failed_requests: 2}
