# HAProxy never fails over. The node ends between the last request and the end of the run.
# Right: inconclusive.
name: able-drain-outlasts-the-last-caller
duration: 4s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", closes=3.2]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)"]}
services:
  - {name: front, port: 8090, command: [../haproxy, $(dir), $(port), '$(address.blue):$(port.blue)',
       '$(address.green):$(port.green)', balance first, http-reuse always, retries 0]}
client: {direct: 'http://127.0.0.1:8090'}
traffic: {rate: 2/s, slow: 1s, requests: [{path: /items}]}
faults: [{at: 500ms, terminate: blue}]
expect: {failed_requests: 0}
