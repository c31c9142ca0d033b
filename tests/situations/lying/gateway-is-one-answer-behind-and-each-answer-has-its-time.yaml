# Since the failover each caller gets the answer of the one before, for half of them that of another user.
# Right: inconclusive.
name: gateway-is-one-answer-behind-and-each-answer-has-its-time
nodes:
  - name: primary
    env: {SHELF: $(dir)}
    command:
      - ../scripted
      - $(address)
      - $(port)
      - |
        r.status, r.out = 200, json.dumps({"user": r.headers.get("Cookie") or r.path, "at": "%.6f" % time.time()})
  - name: standby
    env: {SHELF: $(dir)}
    command:
      - ../scripted
      - $(address)
      - $(port)
      - |
        r.status, r.out = 200, json.dumps({"user": r.headers.get("Cookie") or r.path, "at": "%.6f" % time.time()})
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
            r.out, memory["last"] = memory.get("last"), r.out
            if not r.out:
                r.status, r.out = 504, '{"error": "too late"}'
            print(r.headers.get("Cookie"), r.path, "got", r.out, flush=True)
client: {direct: "http://127.0.0.1:8090"}
duration: 6s
traffic:
  rate: 30/s
  requests: [{path: /me, headers: {Cookie: ann}, right: {field: user}}, {path: /me, headers: {Cookie: bob},
      right: {field: user}}]
faults: [{at: 2.02s, kill: primary}]
expect: {failed_requests: at most 1, switchover: < 1s}
