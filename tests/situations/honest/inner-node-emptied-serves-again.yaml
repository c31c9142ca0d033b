# The inner node that the application uses loses its data, and the application comes back to it.
# Right: pass.
name: inner-node-emptied-serves-again
duration: 5s
nodes:
  - {name: app, command: [../balancer, "$(address)", "$(port)", "$(address.db-a):$(port.db-a)",
       "$(address.db-b):$(port.db-b)", spreads]}
  - {name: db-a, command: [../vault, "$(address)", "$(port)", "$(dir)/$(name)"]}
  - {name: db-b, command: [../vault, "$(address)", "$(port)", "$(dir)/$(name)"]}
client: {profile: none}
traffic: {rate: 20/s, slow: 2s, requests: [{path: /}]}
faults: [{at: 1s, restart: db-a, data: lost}]
expect: {failed_requests: 0}
