# The proxy knows only the second node, and the first is killed at time 0, which tries nothing.
# Right: inconclusive.
name: idle-first-stub-killed-at-time-zero
warmup: 1s
duration: 4s
nodes: [{name: primary}, {name: backup}]
services:
  - name: proxy
    port: 8090
    command: [../nginx, $(dir), $(port), "127.0.0.1:$(port.backup)", "127.0.0.1:$(port.backup)"]
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{path: /api/providers}]}
faults: [{at: 0s, kill: primary}]
expect: {switchover: < 1s, failed_requests: 0}
