# HAProxy takes turns and never fails over. Its node drains for long, and is back at once.
# Right: inconclusive.
name: able-spread-waits-out-a-restart
duration: 5s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", drains=1.5]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)"]}
services:
  - {name: front, port: 8090, command: [../haproxy, $(dir), $(port), '$(address.blue):$(port.blue)',
       '$(address.green):$(port.green)', no option redispatch, retries 9, timeout connect 100ms,
       retry-on conn-failure empty-response]}
client: {direct: 'http://127.0.0.1:8090'}
traffic: {rate: 20/s, slow: 1s, requests: [{path: /items}]}
faults: [{at: 1s, restart: blue}]
expect: {switchover: < 1s}
