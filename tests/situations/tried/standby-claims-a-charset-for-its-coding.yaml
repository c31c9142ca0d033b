# The standby calls a plain body utf-8, and callers accept gzip.
# Right: fail.
name: standby-claims-a-charset-for-its-coding
duration: 3s
nodes:
  - {name: a, command: [../scripted, $(address), $(port)]}
  - name: b
    command:
      - ../scripted
      - $(address)
      - $(port)
      - "r.adds = 'Content-Encoding: utf-8\\r\\n'"
client: {health_check: {path: /health}}
traffic: {rate: 20/s, requests: [{path: /items, headers: {Accept-Encoding: "gzip"}}]}
faults: [{at: 1s, kill: a}]
expect: {switchover: < 1s, failed_requests: 0}
