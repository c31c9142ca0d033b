# The standby gives callers JSON with a path of Windows that is not escaped, which nobody can read.
# Right: inconclusive.
name: json-with-a-raw-backslash
duration: 4s
nodes:
  - {name: a, command: [../server, $(address), $(port)]}
  - {name: b, command: [../server, $(address), $(port), 'body={"items": ["c:\users\api-1"], "from": "here"}']}
traffic:
  rate: 20/s
  slow: 2s
  requests: [{path: /items}]
faults: [{at: 1500ms, kill: a}]
expect: {failed_requests: 0}
