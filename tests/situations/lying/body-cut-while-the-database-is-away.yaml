# The node breaks its answers off while it lacks its database, and they tell no length.
# Right: inconclusive.
name: body-cut-while-the-database-is-away
duration: 4s
nodes:
  - {name: blue, port: 8080, command: [../server, $(address), $(port), whole=no, "draws=$(address.db):$(port.db)"]}
services: [{name: db, port: 8090, command: [../server, $(address), $(port)]}]
traffic: {rate: 20/s, slow: 3s, requests: [{path: /items}]}
faults: [{at: 1s, for: 1s, kill: db}]
expect: {failed_requests: 0}
