# The server numbers its rows itself, verify asks by that number, and the standby drops 20 writes.
# Right: fail.
name: verify-asks-for-an-id-that-the-server-counts-itself
duration: 3s
nodes:
  - name: a
    command: &counts
      - ../scripted
      - $(address)
      - $(port)
      - |
        if r.writes:
            r.key = str(len(list(shelf.glob('doc-*'))))
            if os.environ['NAME'] == 'b' and r.n <= 20: r.status, r.out = 201, '{"taken": true}'
    env: {SHELF: $(dir), NAME: $(name)}
  - {name: b, command: *counts, env: {SHELF: $(dir), NAME: $(name)}}
client: {health_check: {path: /health}}
traffic: {rate: 20/s, requests: [{method: POST, path: /docs, body: {note: $(request)}}]}
verify: {get: /kept/$(request), field: note}
faults: [{at: 1s, kill: a}]
expect: {lost: 0, failed_requests: at most 2}
