# The backup prints an error behind JSON that has the wanted field.
# Right: fail.
name: field-before-fatal-error
duration: 4s
nodes:
  - {name: a, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: b, port: 8081, command: [../server, "$(address)", "$(port)", 'body={"items":[1]}<br>Fatal']}
traffic: {rate: 40/s, requests: [{path: /items, right: {field: items}}]}
faults: [{at: 1012ms, kill: a}]
expect: {failed_requests: 0}
