# In the outage every caller gets the last answer, which was for one of two bodies.
# Right: inconclusive.
name: direct-fallback-that-gives-the-answer-of-another-search
duration: 3s
nodes:
  - {name: blue, command: [../server, $(address), $(port), keeps=no, takes=200, 'says={sent}']}
  - {name: green, command: [../server, $(address), $(port), keeps=no, takes=200, 'says={sent}']}
services:
  - {name: front, port: 8090, command: [../balancer, $(address), $(port), '$(address.blue):$(port.blue)',
       '$(address.green):$(port.green)', covers, stays]}
client: {direct: 'http://127.0.0.1:8090'}
traffic:
  rate: 20/s
  slow: 2s
  requests:
    - {path: /search, weight: 1, right: {field: items}}
    - {method: POST, path: /search, weight: 20, body: {word: cats}, idempotent: true, right: {field: word}}
    - {method: POST, path: /search, weight: 20, body: {word: dogs}, idempotent: true, right: {field: word}}
faults: [{at: 1s, kill: blue}]
expect: {failed_requests: 0}
