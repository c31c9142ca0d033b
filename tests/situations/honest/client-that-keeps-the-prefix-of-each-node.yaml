# Each node has its API under another path, and is asked there.
# Right: pass.
name: client-that-keeps-the-prefix-of-each-node
duration: 3s
nodes:
  - {name: blue, url: "http://127.0.0.1:8080/v2", command: [../server, $(address), $(port)]}
  - {name: green, url: "http://127.0.0.1:8081/shop", command: [../server, $(address), $(port)]}
client: {exec: [../../clients/echo]}
traffic: {rate: 10/s, slow: 2s, requests: [{path: /items}]}
faults: [{at: 1050ms, kill: blue}]
expect: {failed_requests: 0}
