# The new version starts so slowly that the last old node is stopped the moment it is ready.
# Right: inconclusive.
name: presence-versions-that-never-meet
duration: 6s
nodes:
  - {name: blue, port: 8080, command: &old [../server, "$(address)", "$(port)"], ready: {http: /items}}
  - {name: green, port: 8081, command: *old, ready: {http: /items}}
client: {order: round-robin}
traffic: {rate: 20/s, requests: [{path: /items}]}
faults:
  - {at: 500ms, upgrade: all, each: 500ms, to: {command: [../server, "$(address)", "$(port)", loads=1]}}
expect: {success_ratio: at least 50%}
