# An upgrade brings half JSON.
# Right: fail.
name: half-json-after-an-upgrade
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
traffic:
  rate: 20/s
  requests: [{path: /items}]
faults: [{at: 1s, upgrade: blue, each: 1s, to: {command: [../server, "$(address)", "$(port)", miscounts=2]}}]
expect: {downtime: < 1s}
