# The inner node that the application uses loses its data, and nobody comes back to it.
# Right: inconclusive.
name: inner-node-emptied-serves-nobody
duration: 5s
nodes:
  - {name: app, command: [../balancer, "$(address)", "$(port)", "$(address.db-a):$(port.db-a)",
       "$(address.db-b):$(port.db-b)", shuns]}
  - {name: db-a, command: [../vault, "$(address)", "$(port)", "$(dir)/$(name)"]}
  - {name: db-b, command: [../vault, "$(address)", "$(port)", "$(dir)/$(name)"]}
client: {profile: none}
traffic: {rate: 20/s, requests: [{path: /}]}
faults: [{at: 1s, kill: db-a}, {at: 1500ms, restart: db-a, data: lost}]
expect: {failed_requests: 0}
