# A list is empty at first and has items later, while writes get their 201 all along.
# Right: pass.
name: body-list-that-fills-beside-writes
duration: 4s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", "body=[]"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)"]}
traffic:
  rate: 40/s
  requests: [{path: /items}, {method: POST, path: /kept, weight: 2, idempotent: true, body: {id: "$(request)"}}]
faults: [{at: 1s, kill: blue}]
expect: {failed_requests: 0}
