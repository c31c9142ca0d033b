# Only a monitor asks the database at the address that is cut off, and no caller is touched.
# Right: inconclusive.
name: presence-database-cut-off-past-which-callers-go
duration: 5s
nodes:
  - {name: db, port: 8095, command: [../database, $(address), $(port)]}
  - {name: db2, port: 8096, command: [../database, $(address), $(port)]}
services:
  - {name: app, port: 8090, command: [../application, $(address), $(port), '$(address.db2):$(port.db2)']}
  - {name: monitor, command: [sh, -c, 'while sleep 0.2; do curl -sm 0.1 $(address.db):$(port.db); done']}
client: {direct: 'http://127.0.0.1:8090'}
traffic: {rate: 20/s, slow: 2s, requests: [{path: /seats}]}
faults: [{at: 1s, cut_off: db}]
expect: {switchover: < 2500ms, failed_requests: 0}
