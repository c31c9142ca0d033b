# While the node is dead, callers get the cached answer of another user, whom only X-Api-Key tells apart.
# Right: inconclusive.
name: copy-of-another-user-who-is-known-by-an-api-key
nodes:
  - {name: primary, command: [../scripted, $(address), $(port), 'r.status, r.out = 200,
      json.dumps({"user": r.headers.get("X-Api-Key")})'], env: {SHELF: $(dir)}}
  - {name: standby, command: [../scripted, $(address), $(port), 'r.status, r.out = 200,
      json.dumps({"user": r.headers.get("X-Api-Key")})'], env: {SHELF: $(dir)}}
services:
  - name: gateway
    port: 8090
    command:
      - ../scripted
      - $(address)
      - $(port)
      - "$(address.primary):$(port.primary)"
      - |
        r.serve()
        if r.status == 200: memory[r.path] = r.out
        elif r.path in memory: r.status, r.out = 200, memory[r.path]
client: {direct: "http://127.0.0.1:8090"}
duration: 6s
traffic:
  rate: 30/s
  requests: [{path: /me, headers: {X-Api-Key: ann}, right: {field: user}}, {path: /me, headers: {X-Api-Key: bob},
      right: {field: user}}]
faults: [{at: 2s, for: 2s, kill: primary}]
expect: {failed_requests: 0}
