# The second node only gets copies, and its answers cannot be told from those of the first.
# Right: inconclusive.
name: presence-share-of-a-mirror-with-the-same-answers
duration: 4s
nodes: [{name: blue}, {name: green}]
services:
  - {name: front, port: 8090, command: [../balancer, $(address), $(port), '$(address.blue):$(port.blue)',
       '$(address.green):$(port.green)', mirrors]}
client: {direct: 'http://127.0.0.1:8090'}
traffic: {rate: 20/s, requests: [{path: /api/providers}]}
faults: []
expect: {failed_requests: 0, share.green: at least 30%}
