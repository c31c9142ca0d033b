# A gateway adds the stock to each product; that call knows one node, so all answers lack it once that is dead.
# Right: inconclusive.
name: part-of-each-answer-is-left-out-for-good
duration: 5s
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
        r.serve()
        whole, r.path = json.loads(r.out), "/stock"
        if r.ask(nodes[0]): whole["stock"] = [json.loads(r.out)] * 5
        else: print("harm: no stock", flush=True)
        r.status, r.out = 200, json.dumps(whole)
traffic: {rate: 30/s, requests: [{path: /product}]}
faults: [{at: 2s, kill: a}]
expect: {failed_requests: 0, switchover: < 1s}
