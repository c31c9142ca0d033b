# After the kill, callers get an empty list that is written with a blank.
# Right: inconclusive.
name: empty-list-with-a-blank
duration: 5s
nodes:
  - {name: a, command: [../server, $(address), $(port), buffers=yes, 'body=[1,2,3]']}
  - {name: b, command: [../server, $(address), $(port), buffers=yes, 'body=[ ]']}
traffic: {rate: 20/s, requests: [{path: /items}]}
faults: [{at: 2s, kill: a}]
expect: {failed_requests: 0}
