# A gateway keeps answers for 0.5 to 1.5 s, and gives the old one for six seconds in which its node is dead.
# Right: inconclusive.
name: old-copy-of-a-cache-with-jitter
duration: 14s
x-app: &app [../scripted, $(address), $(port), 'r.status, r.out = 200, json.dumps({"price": time.time()})']
nodes: [{name: a, command: *app}, {name: b, command: *app}]
client: {direct: "http://127.0.0.1:8090"}
services:
  - name: gateway
    port: 8090
    command: [../scripted, $(address), $(port), "$(address.a):$(port.a)",
              'import random; life = 0.5 + random.Random(r.n).random()',
              'if time.time() > memory.get(0, 0) and r.ask(nodes[0]): memory[0], memory[1] = time.time() + life, r.out',
              'r.status, r.out = 200, memory[1]']
traffic: {rate: 50/s, requests: [{path: /items}]}
faults: [{at: 6s, for: 6s, kill: a}]
expect: {failed_requests: 0, downtime: < 1s}
