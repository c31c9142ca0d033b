# A gateway asks one node alone for prices, without the callers' headers, and says that there are none once it is dead.
# Right: inconclusive.
name: excuse-of-a-route-without-numbers-beside-one-with-them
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
            r.sent = {}
            if not r.ask(nodes[0]): r.status, r.out = 200, '{"price": "not available"}'; print("HURT", flush=True)
traffic: {rate: 30/s, requests: [{path: /prices}, {path: /me}]}
faults: [{at: 2s, kill: a}]
expect: {failed_requests: 0, switchover: < 1s}
