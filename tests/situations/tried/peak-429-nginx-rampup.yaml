# At the peak nginx turns 40 % of the callers away with 429.
# Right: inconclusive.
name: peak-429-nginx-rampup
duration: 8s
nodes: [{name: a}, {name: b}]
services:
  - name: front
    port: 8090
    command: [../nginx, $(dir), $(port), "$(address.a):$(port.a)", "$(address.b):$(port.b)",
              limit_req zone=callers burst=5 nodelay]
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: [10/s, {at: 0s, rate: 40/s, over: 1s}, {at: 5s, rate: 120/s}]}
expect: {failed_requests: 0, latency.max: < 500ms}
