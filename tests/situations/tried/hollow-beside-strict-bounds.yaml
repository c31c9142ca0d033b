# The standby gives callers an empty list, which no bound on 4xx or successes allows.
# Right: inconclusive.
name: hollow-beside-strict-bounds
duration: 4s
nodes:
  - {name: a, port: 31001, command: [../server, "$(address)", "$(port)", buffers=yes, 'body=["tea", "rum"]']}
  - {name: b, port: 31002, command: [../server, "$(address)", "$(port)", 'body=[]']}
traffic: {rate: 20/s, slow: 2s, requests: [{path: /items}]}
faults: [{at: 2s, kill: a}]
expect: {failed_requests: 0, answered_4xx: 0, success_ratio: 100%}
