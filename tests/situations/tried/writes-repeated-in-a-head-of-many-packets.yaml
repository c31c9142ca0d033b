# A gateway that writes its heads line by line sends writes again after a freeze.
# Right: inconclusive.
name: writes-repeated-in-a-head-of-many-packets
duration: 3s
warmup: 500ms
nodes:
  - {name: a, command: [../scripted, $(address), $(port)]}
  - {name: b, command: [../scripted, $(address), $(port)]}
services:
  - name: gateway
    port: 8090
    command: [../courier, $(address), $(port), "$(address.a):$(port.a)", "$(address.b):$(port.b)", lines]
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{method: POST, path: /docs, body: {id: $(request)}}]}
faults: [{at: 500ms, for: 2s, pause: a}]
expect: {switchover: < 1s, failed_requests: 0}
