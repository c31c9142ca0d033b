# The new version fails each write, and the balancer repeats them at the old one.
# Right: inconclusive.
name: canary-fails-writes-behind-retries
duration: 5s
nodes:
  - {name: a, port: 28720, command: [../server, $(address), $(port)]}
  - {name: b, port: 28721, command: [../server, $(address), $(port)]}
services:
  - name: lb
    port: 28722
    command: [../balancer, $(address), $(port), "$(address.a):$(port.a)", "$(address.b):$(port.b)", retries, spreads]
client: {direct: "http://127.0.0.1:28722"}
traffic: {rate: 20/s, requests: [{method: POST, path: /x, idempotent: true, body: {id: $(request), seat: a}}]}
faults: [{at: 1s, upgrade: a, each: 2s, to: {command: [../server, $(address), $(port), takes=500]}}]
expect: {failed_requests: at most 3}
