# The ids of two nodes differ only beyond the precision of a double, and the true leader is hit.
# Right: pass.
name: leader-by-ids-that-differ-beyond-a-double
duration: 3s
nodes:
  - name: a
    command:
      - ../scripted
      - $(address)
      - $(port)
      - |
        if r.path == '/role': r.status, r.out = 200, '{"id": 18446744073709551001, "leader": 18446744073709551002}'
  - name: b
    command:
      - ../scripted
      - $(address)
      - $(port)
      - |
        if r.path == '/role': r.status, r.out = 200, '{"id": 18446744073709551002, "leader": 18446744073709551002}'
client: {health_check: {path: /health}}
traffic: {rate: 20/s, requests: [{path: /items}]}
leader: {get: /role, field: id, same_as: leader}
faults: [{at: 1s, kill: leader}]
expect: {failed_requests: 0}
