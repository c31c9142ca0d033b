# The standby sends JSON that breaks off.
# Right: fail.
name: adapter-of-curl-gets-json-in-small-letters-that-breaks-off
duration: 4s
nodes:
  - {name: primary, command: [../scripted, $(address), $(port)]}
  - {name: backup, command: [../scripted, $(address), $(port),
      "r.serve(); r.out = r.out[:30]; r.type = 'application/json'"]}
client: {exec: [../../../clients/curl/adapter]}
traffic: {rate: 10/s, slow: 1s, requests: [{path: /items}]}
faults: [{at: 1s, kill: primary}]
expect: {failed_requests: 0}
