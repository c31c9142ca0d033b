# The route of a stub gives JSON without its end; TLS makes the run a real one.
# Right: inconclusive.
name: body-of-a-route-that-breaks-off
duration: 3s
nodes:
  - {name: blue, stub: {tls: true, routes: [{get: /items, type: application/json, body: "[1,2,3,4]"}]}}
  - {name: green, stub: {tls: true, routes: [{get: /items, type: application/json, body: "[1,2,3,4"}]}}
traffic: {rate: 20/s, slow: 2s, requests: [{path: /items}]}
faults: [{at: 1s, kill: blue}]
expect: {failed_requests: at most 1}
