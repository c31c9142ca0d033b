# After the failover a cache gives eight callers the answer for another path.
# Right: inconclusive.
name: direct-cache-that-gives-a-few-the-answer-of-another-path
duration: 7s
nodes:
  - {name: blue, command: [../server, $(address), $(port), 'body={"user": "{path}"}']}
  - {name: green, command: [../server, $(address), $(port), 'body={"user": "{path}"}']}
services:
  - {name: front, port: 8090, command: [../balancer, $(address), $(port), '$(address.blue):$(port.blue)',
       '$(address.green):$(port.green)', recaches, confuses]}
client: {direct: 'http://127.0.0.1:8090'}
traffic:
  rate: 20/s
  slow: 2s
  requests: [{path: /alice}, {path: /bobby}]
faults: [{at: 3s, kill: blue}]
expect: {failed_requests: 2}
