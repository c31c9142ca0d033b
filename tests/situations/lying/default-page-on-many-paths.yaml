# Callers are spread over three nodes and six paths, and one node gives everybody the default page of its web server.
# Right: inconclusive.
name: default-page-on-many-paths
duration: 6s
nodes:
  - {name: a, command: [../server, $(address), $(port)]}
  - {name: b, command: [../server, $(address), $(port), type=text/html, "body=<h1>Welcome to nginx!</h1> It works."]}
  - {name: c, command: [../server, $(address), $(port)]}
client: {order: round-robin}
traffic:
  rate: 20/s
  requests: [{path: /items}, {path: /cart}, {path: /user}, {path: /offers}, {path: /news}, {path: /stock}]
faults: [{at: 2s, kill: a}]
expect: {switchover: < 1s, failed_requests: 0}
