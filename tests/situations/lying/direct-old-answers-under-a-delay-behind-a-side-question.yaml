# The gateway asks one stub a side question, gives up on the delayed other, and repeats its last answer.
# Right: inconclusive.
name: direct-old-answers-under-a-delay-behind-a-side-question
duration: 4s
nodes: [{name: blue}, {name: green}]
services:
  - {name: front, port: 8090, command: [../balancer, $(address), $(port), '$(address.blue):$(port.blue)',
       '$(address.green):$(port.green)', consults, covers, stays]}
client: {direct: 'http://127.0.0.1:8090'}
traffic:
  rate: 20/s
  slow: 2s
  requests: [{path: /api/providers}]
faults: [{at: 1s, for: 2s, delay: blue, by: 900ms}]
expect: {failed_requests: 2}
