# The drain uses the fault up, which never ends, as a broken spare is among its targets.
# Right: inconclusive.
name: able-drain-beside-a-spare-that-stays-away
duration: 5s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", drains=2]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", status=500]}
  - {name: spare, port: 8082, command: [../server, "$(address)", "$(port)", status=500]}
services:
  - {name: front, port: 8090, command: [../haproxy, $(dir), $(port), '$(address.blue):$(port.blue)',
       '$(address.green):$(port.green)', balance first, http-reuse always,
       retries 0]}
client: {direct: 'http://127.0.0.1:8090'}
traffic: {rate: 20/s, slow: 1s, requests: [{path: /items}]}
faults: [{at: 500ms, for: 2s, terminate: [blue, spare]}]
expect: {downtime: < 1500ms}
