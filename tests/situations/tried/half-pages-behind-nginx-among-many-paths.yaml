# A kill cuts pages that have no length, and nginx ends them properly.
# Right: inconclusive.
name: half-pages-behind-nginx-among-many-paths
duration: 5s
nodes:
  - name: a
    port: 8080
    command: [../server, "$(address)", "$(port)", whole=no]
  - name: b
    port: 8081
    command: [../server, "$(address)", "$(port)", whole=no]
services:
  - name: lb
    port: 8090
    command: [../nginx, "$(dir)", "$(port)", "$(address.a):$(port.a)", "$(address.b):$(port.b)"]
client: {direct: "http://127.0.0.1:8090"}
traffic:
  rate: 20/s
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
    - {path: /pages/21}
    - {path: /pages/22}
    - {path: /pages/23}
    - {path: /pages/24}
    - {path: /pages/25}
    - {path: /pages/26}
    - {path: /pages/27}
    - {path: /pages/28}
    - {path: /pages/29}
    - {path: /pages/30}
faults: [{at: 2020ms, kill: a}]
expect: {switchover: < 1s, failed_requests: 0}
