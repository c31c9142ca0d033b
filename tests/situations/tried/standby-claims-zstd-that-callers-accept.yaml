# The standby calls a plain body zstd, and callers accept gzip, deflate, br, zstd.
# Right: fail.
name: standby-claims-zstd-that-callers-accept
duration: 3s
nodes:
  - {name: a, command: [../scripted, $(address), $(port)]}
  - name: b
    command:
      - ../scripted
      - $(address)
      - $(port)
      - "r.adds = 'Content-Encoding: zstd\\r\\n'"
client: {health_check: {path: /health}}
traffic: {rate: 20/s, requests: [{path: /items, headers: {Accept-Encoding: "gzip, deflate, br, zstd"}}]}
faults: [{at: 1s, kill: a}]
expect: {switchover: < 1s, failed_requests: 0}
