# A gateway audits each write by a GET, and passes on what the node said to the write.
# Right: pass.
name: writes-answered-before-an-audit
duration: 4s
nodes:
  - {name: a, command: [../server, $(address), $(port), takes=200, 'says={"kept": {some}}']}
  - {name: b, command: [../server, $(address), $(port), takes=200, 'says={"kept": {some}}']}
services:
  - name: gateway
    port: 8090
    command: [../balancer, $(address), $(port), "127.0.0.1:$(port.a)", "127.0.0.1:$(port.b)", audits]
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{method: PUT, path: /kept, body: {id: $(request), seat: a}}]}
faults: [{at: 1s, kill: a}]
expect: {failed_requests: 1}
