# The backup is broken, but the drain leaves nothing of the 2 s for which blue should be away.
# Right: inconclusive.
name: able-drain-uses-up-the-fault
duration: 5s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", drains=2]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", status=500]}
services:
  - {name: front, port: 8090, command: [../haproxy, $(dir), $(port), '$(address.blue):$(port.blue)',
       '$(address.green):$(port.green)', balance first, http-reuse always,
       retries 0]}
client: {direct: 'http://127.0.0.1:8090'}
traffic: {rate: 20/s, slow: 1s, requests: [{path: /items}]}
faults: [{at: 500ms, for: 2s, terminate: blue}]
expect: {downtime: < 1500ms}
