# Since the failover each caller gets the answer to the search of the caller before.
# Right: inconclusive.
name: each-search-gets-the-answer-of-the-one-before
nodes:
  - name: primary
    env: {SHELF: $(dir)}
    command:
      - ../scripted
      - $(address)
      - $(port)
      - |
        r.status, r.out = 200, json.dumps({"for": r.path + r.body + r.headers.get("Cookie", ""), "ok": 1})
  - name: standby
    env: {SHELF: $(dir)}
    command:
      - ../scripted
      - $(address)
      - $(port)
      - |
        r.status, r.out = 200, json.dumps({"for": r.path + r.body + r.headers.get("Cookie", ""), "ok": 1})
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
            r.out, memory["last"] = memory.get("last", r.out), r.out
        print("asked", r.body, "got", r.out, flush=True)
client: {direct: "http://127.0.0.1:8090"}
duration: 5s
traffic:
  rate: 30/s
  requests: [{method: POST, idempotent: true, path: /find, body: {q: $(request)}, right: {field: ok}}]
faults: [{at: 2.02s, kill: primary}]
expect: {failed_requests: 0}
