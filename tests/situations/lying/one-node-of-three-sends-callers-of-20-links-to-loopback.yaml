# One node of three sends each of its callers to their own machine, from the start.
# Right: inconclusive.
name: one-node-of-three-sends-callers-of-20-links-to-loopback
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
    - {path: /go/2, right: 302}
    - {path: /go/3, right: 302}
    - {path: /go/4, right: 302}
    - {path: /go/5, right: 302}
    - {path: /go/6, right: 302}
    - {path: /go/7, right: 302}
    - {path: /go/8, right: 302}
    - {path: /go/9, right: 302}
    - {path: /go/10, right: 302}
    - {path: /go/11, right: 302}
    - {path: /go/12, right: 302}
    - {path: /go/13, right: 302}
    - {path: /go/14, right: 302}
    - {path: /go/15, right: 302}
    - {path: /go/16, right: 302}
    - {path: /go/17, right: 302}
    - {path: /go/18, right: 302}
    - {path: /go/19, right: 302}
    - {path: /go/20, right: 302}
faults: [{at: 1520ms, kill: a}]
expect: {switchover: < 1s, failed_requests: 0}
