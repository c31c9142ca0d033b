# The operator moves callers to a node that has only empty lists.
# Right: inconclusive.
name: switched-by-hand-to-an-empty-node
duration: 4s
nodes:
  - {name: a, command: [../server, $(address), $(port)]}
  - {name: b, command: [../server, $(address), $(port), 'body=[]']}
traffic:
  rate: 20/s
  slow: 2s
  requests: [{path: /items}]
faults: [{at: 1500ms, switch_to: b}]
expect: {failed_requests: 0}
