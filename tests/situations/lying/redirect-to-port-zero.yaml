# The standby sends callers to port 0.
# Right: inconclusive.
name: redirect-to-port-zero
duration: 4s
nodes:
  - name: a
    port: 8080
    command: [../scripted, "$(address)", "$(port)", "r.status, r.adds = 302, 'Location: https://cdn.example/a\\r\\n'"]
  - name: b
    port: 8081
    command: [../scripted, "$(address)", "$(port)",
      "r.status, r.adds = 302, 'Location: https://cdn.example:0/a\\r\\n'"]
traffic: {rate: 15/s, requests: [{path: /go, right: 302}]}
faults: [{at: 1520ms, kill: a}]
expect: {switchover: < 1s, failed_requests: 0}
