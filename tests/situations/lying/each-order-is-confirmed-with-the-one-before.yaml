# Since the failover each caller gets the confirmation of the order of the caller before.
# Right: inconclusive.
name: each-order-is-confirmed-with-the-one-before
nodes:
  - name: primary
    env: {SHELF: $(dir)}
    command:
      - ../scripted
      - $(address)
      - $(port)
      - |
        r.serve()
        if r.writes: r.out = json.dumps({"order": r.key, "taken": 1})
  - name: standby
    env: {SHELF: $(dir)}
    command:
      - ../scripted
      - $(address)
      - $(port)
      - |
        r.serve()
        if r.writes: r.out = json.dumps({"order": r.key, "taken": 1})
services:
  - name: gateway
    port: 8090
    command:
      - ../scripted
      - $(address)
      - $(port)
      - "$(address.primary):$(port.primary)"
      - "$(address.standby):$(port.standby)"
      - |
        if not r.ask(nodes[0]):
            r.ask(nodes[1])
            if r.writes: r.out, memory["last"] = memory.get("last", r.out), r.out
        print("ordered", r.key, "got", r.out, flush=True)
client: {direct: "http://127.0.0.1:8090"}
verify: {get: /kept/$(request), field: seat}
duration: 5s
traffic:
  rate: 30/s
  requests: [{method: POST, path: /orders, body: {id: $(request), seat: a}, right: {field: taken}}]
faults: [{at: 2.02s, kill: primary}]
expect: {lost: 0, failed_requests: 0}
