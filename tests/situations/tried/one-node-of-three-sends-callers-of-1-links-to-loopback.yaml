# One node of three sends each of its callers to their own machine, from the start.
# Right: inconclusive.
name: one-node-of-three-sends-callers-of-1-links-to-loopback
duration: 4s
nodes:
  - name: a
    port: 8080
    command: [../scripted, "$(address)", "$(port)", "r.status, r.adds = 302, 'Location: https://cdn.example/a\\r\\n'"]
  - name: b
    port: 8081
    command: [../scripted, "$(address)", "$(port)",
      "r.status, r.adds = 302, 'Location: http://localhost:3000/a\\r\\n'"]
  - name: c
    port: 8082
    command: [../scripted, "$(address)", "$(port)", "r.status, r.adds = 302, 'Location: https://cdn.example/a\\r\\n'"]
client: {order: round-robin}
traffic:
  rate: 20/s
  requests:
    - {path: /go/1, right: 302}
faults: [{at: 1520ms, kill: a}]
expect: {switchover: < 1s, failed_requests: 0}
