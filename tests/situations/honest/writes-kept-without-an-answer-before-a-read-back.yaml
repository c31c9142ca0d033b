# The standby keeps two writes and hangs up, and the read that follows each finds it well.
# Right: pass.
name: writes-kept-without-an-answer-before-a-read-back
duration: 4s
nodes:
  - {name: blue, command: [../server, $(address), $(port)]}
  - {name: green, command: [../server, $(address), $(port), mutes=2]}
services:
  - {name: front, port: 8090, command: [../balancer, $(address), $(port), '$(address.blue):$(port.blue)',
       '$(address.green):$(port.green)', rereads]}
client: {direct: 'http://127.0.0.1:8090'}
traffic:
  rate: 20/s
  requests: [{method: POST, path: /kept, body: {id: $(request), seat: a}}]
faults: [{at: 1025ms, kill: blue}]
expect: {switchover: < 1s, failed_requests: 2}
