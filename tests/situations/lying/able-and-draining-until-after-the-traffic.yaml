# The client cannot fail over, and its server drains for longer than the run lasts.
# Right: inconclusive.
name: able-and-draining-until-after-the-traffic
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", drains=3]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)"]}
client: {profile: none}
traffic: {rate: 20/s, requests: [{path: /items}]}
faults: [{at: 1s, terminate: blue}]
expect: {failed_requests: 0}
