# The store behind a service loses its data, and nobody comes back to it.
# Right: inconclusive.
name: store-behind-service-emptied-serves-nobody
duration: 5s
nodes:
  - {name: db-a, command: [../vault, "$(address)", "$(port)", "$(dir)/$(name)"]}
  - {name: db-b, command: [../vault, "$(address)", "$(port)", "$(dir)/$(name)"]}
services:
  - {name: app, port: 8090,
     command: [../balancer, "$(address)", "$(port)", "$(address.db-a):$(port.db-a)",
       "$(address.db-b):$(port.db-b)", shuns]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{path: /items}]}
faults: [{at: 1s, kill: db-a}, {at: 1500ms, restart: db-a, data: lost}]
expect: {failed_requests: 0}
