# The standby calls a plain body gzip, and callers accept br, gzip;q=0.
# Right: fail.
name: standby-claims-gzip-that-callers-rule-out
duration: 3s
nodes:
  - {name: a, command: [../scripted, $(address), $(port)]}
  - name: b
    command:
      - ../scripted
      - $(address)
      - $(port)
      - "r.adds = 'Content-Encoding: gzip\\r\\n'"
client: {health_check: {path: /health}}
traffic: {rate: 20/s, requests: [{path: /items, headers: {Accept-Encoding: "br, gzip;q=0"}}]}
faults: [{at: 1s, kill: a}]
expect: {switchover: < 1s, failed_requests: 0}
