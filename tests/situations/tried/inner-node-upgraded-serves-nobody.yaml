# The inner node that the application uses is upgraded, and nobody comes back to its new version.
# Right: inconclusive.
name: inner-node-upgraded-serves-nobody
duration: 5s
nodes:
  - {name: app, command: [../balancer, "$(address)", "$(port)", "$(address.db-a):$(port.db-a)",
       "$(address.db-b):$(port.db-b)", shuns]}
  - {name: db-a, command: [../server, "$(address)", "$(port)"]}
  - {name: db-b, command: [../server, "$(address)", "$(port)"]}
client: {profile: none}
traffic: {rate: 20/s, requests: [{path: /}]}
faults: [{at: 1s, upgrade: db-a, each: 1s, to: {command: [../server, "$(address)", "$(port)", buffers=yes]}}]
expect: {failed_requests: 0}
