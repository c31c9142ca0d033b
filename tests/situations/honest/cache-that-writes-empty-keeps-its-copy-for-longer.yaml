# Writes that change something empty the cache: by chance twice after 0.7 s, then rarely. No copy is old.
# Right: pass.
name: cache-that-writes-empty-keeps-its-copy-for-longer
duration: 5s
nodes:
  - {name: a, command: [../scripted, $(address), $(port)]}
  - {name: b, command: [../scripted, $(address), $(port)]}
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
        age = time.monotonic() - memory.setdefault('began', time.monotonic())
        if r.writes:
            r.serve()
            memory['version'] = sum(age > change for change in (0.7, 1.4, 4))
        else:
            version = memory.get('version', 0)
            if version not in memory:
                r.serve()
                memory[version] = r.out
            r.status, r.out = 200, memory[version]
client: {direct: "http://127.0.0.1:8090"}
warmup: 0s
traffic: {rate: 40/s, requests: [{path: /items}, {method: PUT, path: /items, body: '{"id": 1}'}]}
faults: [{at: 1.91s, kill: a}]
expect: {failed_requests: at most 1}
