# Answers break off behind the line that `has` asks for, which is not their last.
# Right: inconclusive.
name: body-cut-right-behind-the-text-that-is-asked-for
duration: 4s
nodes:
  - {name: blue, port: 8080, command: [../server, $(address), $(port), whole=no, "draws=$(address.db):$(port.db)"]}
services: [{name: db, port: 8090, command: [../server, $(address), $(port)]}]
traffic: {rate: 20/s, slow: 3s, requests: [{path: /items, right: {has: line 2 of 10}}]}
faults: [{at: 1s, for: 1s, kill: db}]
expect: {failed_requests: 0}
