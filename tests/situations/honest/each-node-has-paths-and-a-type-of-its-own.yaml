# One node serves the pages and one the data, and a third that nobody asks is killed.
# Right: pass.
name: each-node-has-paths-and-a-type-of-its-own
duration: 3s
nodes:
  - {name: data, command: [../server, $(address), $(port)]}
  - {name: pages, command: [../server, $(address), $(port), type=text/html, "body=<h1>Our offers</h1> All is new."]}
  - {name: spare, command: [../server, $(address), $(port)]}
client: {profile: none}
traffic: {rate: 20/s, requests: [{path: /items, node: data}, {path: /offers, node: pages}]}
faults: [{at: 1s, kill: spare}]
expect: {failed_requests: 0}
