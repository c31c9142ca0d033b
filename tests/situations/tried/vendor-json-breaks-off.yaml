# After the kill, callers get JSON that breaks off, under a vendor's media type.
# Right: fail.
name: vendor-json-breaks-off
duration: 5s
nodes:
  - {name: a, stub: {routes: [{get: /items, type: application/vnd.api+json, body: '{"data": ["tea", "milk"]}'}]}}
  - {name: b, command: [../server, $(address), $(port), type=application/vnd.api+json, 'body={"data": ["tea", "mi']}
traffic: {rate: 20/s, requests: [{path: /items}]}
faults: [{at: 2s, kill: a}]
expect: {failed_requests: 0}
