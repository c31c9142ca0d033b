# green sends everybody to another path of its own, and from there again.
# Right: inconclusive.
name: redirect-to-another-path-that-redirects-too
duration: 2s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", status=307, "location={path}/"]}
traffic: {rate: 20/s, slow: 2s, requests: [{path: /items, right: [200, 307]}]}
faults: [{at: 1s, kill: blue}]
expect: {failed_requests: 0}
