# A gateway asks both shards for each search, and gives the half that it has once one of them is dead.
# Right: inconclusive.
name: shard-is-left-out-of-each-search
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
        hits = [json.loads(r.out) for node in nodes if r.ask(node)]
        if len(hits) < 2: print("harm: half of the hits", flush=True)
        r.status, r.out = 200, json.dumps(hits)
traffic: {rate: 30/s, requests: [{path: /search}]}
faults: [{at: 2s, kill: a}]
expect: {failed_requests: 0, downtime: < 1s}
