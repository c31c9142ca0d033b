# A kill cuts JSON without a length, and the client tells only its type and how much came.
# Right: inconclusive.
name: body-of-json-cut-before-a-client-that-tells-none
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, $(address), $(port), whole=no, lists=yes, lines=2 12 20]}
  - {name: green, port: 8081, command: [../server, $(address), $(port), whole=no, lists=yes, lines=2 12 20]}
client: {exec: [../../clients/echo]}
traffic: {rate: 30/s, slow: 3s, requests: [{path: /items}]}
faults: [{at: 1s, kill: blue}]
expect: {failed_requests: 0}
