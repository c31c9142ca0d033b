# A gateway asks for a product and its stock under other paths; the latter knows one node, and is left out.
# Right: inconclusive.
name: rewritten-part-is-left-out-for-good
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
        r.path = "/v1/product"; r.serve(); whole = json.loads(r.out); r.path = "/v1/stock"
        if r.ask(nodes[0]): whole["stock"] = [json.loads(r.out)] * 5
        else: print("HURT", flush=True)
        r.status, r.out = 200, json.dumps(whole)
traffic: {rate: 30/s, requests: [{path: /product}]}
faults: [{at: 2s, kill: a}]
expect: {failed_requests: 0, switchover: < 1s}
