# There is no other service to switch to. This one drains for long, and is back at once.
# Right: inconclusive.
name: able-only-service-restarts-after-a-drain
duration: 5s
nodes:
  - {name: front, port: 8090, command: [../haproxy, $(dir), $(port), '$(address.blue):$(port.blue)',
       '$(address.blue):$(port.blue)', no option redispatch, retries 9, timeout connect 100ms,
       retry-on conn-failure empty-response]}
services:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", drains=1.5]}
client: {direct: 'http://127.0.0.1:8090'}
traffic: {rate: 20/s, slow: 1s, requests: [{path: /items}]}
faults: [{at: 1s, restart: blue}]
expect: {switchover: < 1s}
