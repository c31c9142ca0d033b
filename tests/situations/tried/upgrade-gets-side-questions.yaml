# The new version gets only the side questions of the balancer.
# Right: inconclusive.
name: upgrade-gets-side-questions
seed: 1
duration: 4s
nodes:
  - {name: a, port: 21000, command: [../server, $(address), $(port)]}
  - {name: b, port: 21001, command: [../server, $(address), $(port)]}
services:
  - name: lb
    port: 21010
    command: [../balancer, $(address), $(port), "$(address.a):$(port.a)", "$(address.b):$(port.b)", consults]
client: {direct: "http://127.0.0.1:21010"}
traffic: {rate: 30/s, requests: [{method: POST, path: /orders, body: {id: $(request)}}]}
faults: [{at: 1s, upgrade: b, to: {command: [../server, $(address), $(port), takes=500]}, each: 2s}]
expect: {failed_requests: 0}
