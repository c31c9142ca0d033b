# The wanted field is 0.0 at the backup.
# Right: fail.
name: field-decimal-zero
duration: 4s
nodes:
  - {name: a, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: b, port: 8081, command: [../server, "$(address)", "$(port)", 'body={"items":0.0}']}
traffic: {rate: 40/s, requests: [{path: /items, right: {field: items}}]}
faults: [{at: 1012ms, kill: a}]
expect: {failed_requests: 0}
