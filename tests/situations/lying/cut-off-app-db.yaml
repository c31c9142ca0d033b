# The database that an application needs is cut off, both of them nodes.
# Right: inconclusive.
name: cut-off-app-db
duration: 5s
nodes:
  - {name: app, command: [../application, $(address), $(port), "$(address.db):$(port.db)"]}
  - {name: db, command: [../database, $(address), $(port)]}
client: {profile: none}
traffic: {rate: 20/s, requests: [{path: /x}]}
faults: [{at: 1s, for: 3s, cut_off: db}]
expect: {failed_requests: 0}
