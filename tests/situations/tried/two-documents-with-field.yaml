# The backup writes an error behind each answer, and callers need a field.
# Right: fail.
name: two-documents-with-field
seed: 1
duration: 6s
nodes:
  - name: a
    port: 8080
    command: [../server, "$(address)", "$(port)"]
  - name: b
    port: 8081
    command: [../server, "$(address)", "$(port)", 'body={"items": [1]}{"error": "db"}']
faults: [{at: 2s, kill: a}]
traffic: {rate: 30/s, requests: [{path: /items, right: {field: items}}]}
expect: {failed_requests: 3}
