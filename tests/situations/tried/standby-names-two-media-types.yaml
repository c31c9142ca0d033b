# The standby gives an error page, and a middleware adds the type of JSON behind that of HTML.
# Right: inconclusive.
name: standby-names-two-media-types
duration: 4s
nodes:
  - name: a
    command: [../scripted, $(address), $(port)]
  - name: b
    command:
      - ../scripted
      - $(address)
      - $(port)
      - "r.status, r.type, r.adds = 200, 'text/html', 'Content-Type: application/json\\r\\n'"
      - "r.out = '<html><h1>Sorry, no database just now</h1></html>'"
traffic: {rate: 30/s, requests: [{path: /items}]}
faults: [{at: 1s, kill: a}]
expect: {failed_requests: 0}
