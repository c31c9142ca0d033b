# The gateway passes on every other save, and none for 2 s after the kill.
# Right: inconclusive.
name: writes-are-swallowed-among-those-that-a-gateway-merges
duration: 25s
nodes:
  - {name: a, command: [../scripted, $(address), $(port)]}
  - {name: b, command: [../scripted, $(address), $(port)]}
services:
  - name: gateway
    port: 8090
    command:
      - ../scripted
      - $(address)
      - $(port)
      - $(address.a):$(port.a)
      - $(address.b):$(port.b)
      - |
        if r.n % 2 or not r.ask(nodes[0]) and (time.time() - memory.setdefault('at', time.time()) < 2
                                               or not r.ask(nodes[1])):
            r.status, r.out, r.type = 201, '{"taken": true}', 'application/json'
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 50/s, requests: [{method: PUT, path: /docs, body: {id: $(request)}}]}
faults: [{at: 5s, kill: a}]
expect: {switchover: < 1s, failed_requests: at most 2}
