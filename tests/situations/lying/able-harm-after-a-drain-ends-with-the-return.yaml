# HAProxy never fails over. Callers fail for a short time only because the node is soon back.
# Right: fail.
name: able-harm-after-a-drain-ends-with-the-return
duration: 5s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", closes=1.5]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)"]}
services:
  - {name: front, port: 8090, command: [../haproxy, $(dir), $(port), '$(address.blue):$(port.blue)',
       '$(address.green):$(port.green)', balance first, http-reuse always,
       retries 0]}
client: {direct: 'http://127.0.0.1:8090'}
traffic: {rate: 20/s, slow: 1s, requests: [{path: /items}]}
faults: [{at: 500ms, for: 2s, terminate: blue}]
expect: {switchover: < 1s, failed_requests: at most 99}
