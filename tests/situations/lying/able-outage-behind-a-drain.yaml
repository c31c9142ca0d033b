# HAProxy never fails over. It is served on its open connection first, so the outage is a relapse.
# Right: inconclusive.
name: able-outage-behind-a-drain
duration: 7s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", closes=1.5]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)"]}
services:
  - {name: front, port: 8090, command: [../haproxy, $(dir), $(port), '$(address.blue):$(port.blue)',
       '$(address.green):$(port.green)', balance first, http-reuse always, retries 0]}
client: {direct: 'http://127.0.0.1:8090'}
traffic: {rate: 20/s, slow: 1s, requests: [{path: /items}]}
faults: [{at: 500ms, for: 3500ms, terminate: blue}]
expect: {switchover: < 1s, relapses: at most 1, failed_requests: at most 99}
