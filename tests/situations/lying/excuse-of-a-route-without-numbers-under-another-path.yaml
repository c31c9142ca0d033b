# A gateway asks one node for prices, under another path and without numbers, and says there are none once it is dead.
# Right: inconclusive.
name: excuse-of-a-route-without-numbers-under-another-path
duration: 6s
x-app: &app [../scripted, $(address), $(port), 'r.status, r.out = 200, json.dumps({"price": time.time()})']
nodes: [{name: a, command: *app}, {name: b, command: *app}]
client: {direct: "http://127.0.0.1:8090"}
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
        if r.path == "/prices":
            r.sent, r.path = {}, "/internal/prices"
            if not r.ask(nodes[0]): r.status, r.out = 200, '{"price": "not available"}'; print("HURT", flush=True)
traffic: {rate: 30/s, requests: [{path: /prices}]}
faults: [{at: 2s, for: 3s, kill: a}]
expect: {failed_requests: 0, downtime: < 1s}
