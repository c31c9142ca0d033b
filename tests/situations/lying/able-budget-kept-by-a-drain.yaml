# HAProxy never fails over, and its open connection is served until just before the end.
# Right: inconclusive.
name: able-budget-kept-by-a-drain
duration: 4s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", closes=3.3]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)"]}
services:
  - {name: front, port: 8090, command: [../haproxy, $(dir), $(port), '$(address.blue):$(port.blue)',
       '$(address.green):$(port.green)', balance first, http-reuse always, retries 0]}
client: {direct: 'http://127.0.0.1:8090'}
traffic: {rate: 20/s, slow: 1s, requests: [{path: /items}]}
faults: [{at: 500ms, terminate: blue}]
expect: {failed_requests: at most 9}
