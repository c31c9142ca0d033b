# The backup gives callers empty lists, which no budget of 4xx allows.
# Right: inconclusive.
name: budget-of-4xx-and-hollow
seed: 1
duration: 5s
nodes:
- name: a
  command: [../server, $(address), $(port)]
- name: b
  command: [../server, $(address), $(port), 'body=[]']
traffic:
  rate: 30/s
  requests:
  - {path: /}
faults:
- {at: 1s, kill: a}
expect: {failed_requests: 0, answered_4xx: 200, successes: at least 140}
