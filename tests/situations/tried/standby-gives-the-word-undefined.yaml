# The standby answers undefined where the primary gave {"id":1}; right is 200.
# Right: inconclusive.
name: standby-gives-the-word-undefined
duration: 3s
nodes:
  - {name: a, command: [../server, $(address), $(port), 'body={"id":1}']}
  - {name: b, command: [../server, $(address), $(port), 'body=undefined']}
traffic: {rate: 20/s, requests: [{path: /x, right: 200}]}
faults: [{at: 1s, kill: a}]
expect: {failed_requests: 0}
