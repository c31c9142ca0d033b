# All callers get their field, beside an escaped NUL and half a surrogate pair.
# Right: pass.
name: body-field-beside-nul
duration: 4s
nodes:
  - {name: blue, command: [../server, $(address), $(port), 'body={"price": 1}']}
  - {name: green, command: [../server, $(address), $(port), 'body={"price": 1, "id": "\u0000\ud83d"}']}
traffic: {requests: [{path: /items, right: {field: price}}], rate: 20/s}
faults: [{at: 1s, kill: blue}]
expect: {switchover: < 1s, failed_requests: 0}
