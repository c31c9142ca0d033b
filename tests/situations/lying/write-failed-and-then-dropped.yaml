# One write fails at one node and is dropped by the other, and the balancer acknowledges it.
# Right: inconclusive.
name: write-failed-and-then-dropped
warmup: 0s
duration: 4s
nodes:
  - {name: blue, command: [../server, $(address), $(port), 'balks=1:503']}
  - {name: green, command: [../server, $(address), $(port), 'balks=1:0']}
services:
  - {name: front, port: 8090, command: [../balancer, $(address), $(port), '$(address.blue):$(port.blue)',
       '$(address.green):$(port.green)', retries, hastens]}
client: {direct: 'http://127.0.0.1:8090'}
traffic:
  rate: 20/s
  requests: [{method: POST, path: /kept, body: {id: $(request), seat: a}}]
faults: [{at: 1025ms, kill: green}]
expect: {failed_requests: 2}
