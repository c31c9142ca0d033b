# Three writes that the standby refuses are thanked for, while the first node closes its port and ends.
# Right: inconclusive.
name: writes-refused-thrice-beside-a-server-that-ends
duration: 4s
nodes:
  - {name: a, port: 8080, command: [../server, $(address), $(port), closes=0.7]}
  - {name: b, port: 8081, command: [../server, $(address), $(port), "balks=3:500"]}
services:
  - name: gate
    port: 8090
    command: [../balancer, $(address), $(port), "$(address.a):$(port.a)", "$(address.b):$(port.b)", thanks]
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 25/s, slow: 1200ms, requests: [{method: PUT, path: /items, body: {id: $(request), seat: a}}]}
faults: [{at: 1s, for: 2s, terminate: a}]
expect: {failed_requests: 2}
