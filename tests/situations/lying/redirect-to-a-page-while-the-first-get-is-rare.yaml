# Callers are sent to a page in HTML, and none had yet asked for the first GET of the mix.
# Right: inconclusive.
name: redirect-to-a-page-while-the-first-get-is-rare
duration: 4s
nodes:
  - {name: blue, command: [../server, $(address), $(port)]}
  - {name: green, command: [../server, $(address), $(port), status=307, 'location=http://127.0.0.1:8082{path}']}
  - {name: red, command: [../server, $(address), $(port), type=text/html, body=<h1>Welcome</h1>]}
traffic:
  rate: 20/s
  requests: [{path: /rare, right: [200, 307]}, {path: /items, right: [200, 307], weight: 5000}]
faults: [{at: 1s, kill: blue}]
expect: {switchover: < 1s, failed_requests: 0}
