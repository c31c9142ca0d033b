# Both nodes serve the right value, and their own copies of every fifth key hold different conflict marks.
# Right: inconclusive.
name: diverged-copies-that-are-both-foreign
duration: 3s
nodes:
  - name: a
    env: &env {SHELF: $(dir), NAME: $(name)}
    command: &store
      - ../scripted
      - $(address)
      - $(port)
      - |
        if r.path.startswith('/local/') and get(r.key):
            marked = sum(r.key.encode()) % 5 == 0
            r.status, r.out = 200, json.dumps({'v': 'conflict at ' + os.environ['NAME']}) if marked else get(r.key)
  - {name: b, env: *env, command: *store}
client: {health_check: {path: /health}}
traffic: {rate: 50/s}
register:
  write: {put: /docs/$(key), body: {v: $(value)}}
  read: {get: /docs/$(key), field: v}
  local: {get: /local/$(key), field: v}
faults: [{at: 1s, for: 1s, kill: a}]
expect: {diverged: 0, failed_requests: at most 3}
