# The standby gets each write as a GET, whose answer holds the text that `right` asks for.
# Right: inconclusive.
name: writes-that-become-reads-with-the-right-words
duration: 3s
nodes:
  - {name: blue, command: [../server, $(address), $(port), 'says={"from": "here"}']}
  - {name: green, command: [../server, $(address), $(port), 'says={"from": "here"}']}
services:
  - {name: front, port: 8090, command: [../balancer, $(address), $(port), '$(address.blue):$(port.blue)',
       '$(address.green):$(port.green)', reads, spreads]}
client: {direct: 'http://127.0.0.1:8090'}
traffic:
  rate: 20/s
  slow: 2s
  requests: [{method: POST, path: /kept, body: {id: $(request)}, right: {status: [200, 201], has: here}}]
faults: [{at: 1025ms, kill: blue}]
expect: {failed_requests: 2}
