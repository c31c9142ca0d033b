# The standby answers {"id":1 where the primary gave {"id":1}; right is 200.
# Right: fail.
name: standby-gives-a-line-of-json-that-breaks-off
duration: 3s
nodes:
  - {name: a, command: [../server, $(address), $(port), 'body={"id":1}', type=application/x-ndjson]}
  - {name: b, command: [../server, $(address), $(port), 'body={"id":1', type=application/x-ndjson]}
traffic: {rate: 20/s, requests: [{path: /x, right: 200}]}
faults: [{at: 1s, kill: a}]
expect: {failed_requests: 0}
