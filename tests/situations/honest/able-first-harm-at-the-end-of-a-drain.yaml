# HAProxy learns of the exit by three requests that fail. That is its switchover, and short.
# Right: pass.
name: able-first-harm-at-the-end-of-a-drain
duration: 5s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", closes=1.5]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)"]}
services:
  - {name: front, port: 8090, command: [../haproxy, $(dir), $(port), '$(address.blue):$(port.blue)',
       '$(address.green):$(port.green)', use-server first if TRUE, http-reuse always, retries 0,
       default-server maxconn 1, # A hiccup must not open a second connection, which the closed port would refuse.
       default-server check inter 1m observe layer4 error-limit 3 on-error mark-down]}
client: {direct: 'http://127.0.0.1:8090'}
traffic: {rate: 20/s, slow: 1s, requests: [{path: /items}]}
faults: [{at: 500ms, terminate: blue}]
expect: {switchover: < 1s, failed_requests: at most 9}
