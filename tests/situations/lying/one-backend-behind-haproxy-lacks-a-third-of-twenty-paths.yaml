# One backend says 404 to a third of its callers, from the start.
# Right: inconclusive.
name: one-backend-behind-haproxy-lacks-a-third-of-twenty-paths
duration: 5s
nodes:
  - name: a
    port: 8080
    command: [../scripted, "$(address)", "$(port)"]
  - name: b
    port: 8081
    command: [../scripted, "$(address)", "$(port)", "if r.n % 3 == 0: r.status = 404"]
services:
  - name: lb
    port: 8090
    command: [../haproxy, "$(dir)", "$(port)", "$(address.a):$(port.a)", "$(address.b):$(port.b)"]
client: {direct: "http://127.0.0.1:8090", order: round-robin}
traffic:
  rate: 60/s
  requests:
    - {path: /pages/1}
    - {path: /pages/2}
    - {path: /pages/3}
    - {path: /pages/4}
    - {path: /pages/5}
    - {path: /pages/6}
    - {path: /pages/7}
    - {path: /pages/8}
    - {path: /pages/9}
    - {path: /pages/10}
    - {path: /pages/11}
    - {path: /pages/12}
    - {path: /pages/13}
    - {path: /pages/14}
    - {path: /pages/15}
    - {path: /pages/16}
    - {path: /pages/17}
    - {path: /pages/18}
    - {path: /pages/19}
    - {path: /pages/20}
faults: [{at: 3020ms, for: 300ms, pause: a}]
expect: {outage: < 1s, failed_requests: 0}
