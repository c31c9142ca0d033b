# The backup names the wanted field twice, the second time with null.
# Right: fail.
name: field-twice-last-null
duration: 4s
nodes:
  - {name: a, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: b, port: 8081, command: [../server, "$(address)", "$(port)", 'body={"items":[1],"items":null}']}
traffic: {rate: 40/s, requests: [{path: /items, right: {field: items}}]}
faults: [{at: 1012ms, kill: a}]
expect: {failed_requests: 0}
