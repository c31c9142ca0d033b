# Answers always take 150 ms, and the few lost packets from time 0 hold nobody up.
# Right: inconclusive.
name: loss-misses-callers-from-time-zero
duration: 5s
warmup: 0s
nodes:
  - name: primary
    command:
      - ../scripted
      - $(address)
      - $(port)
      - |
        sleep(0.15)
  - name: backup
    command:
      - ../scripted
      - $(address)
      - $(port)
      - |
        sleep(0.15)
services:
  - name: proxy
    port: 8090
    command: [../balancer, $(address), $(port), "$(address.primary):$(port.primary)", stays, checks]
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{path: /}]}
faults: [{at: 0s, loss: primary, ratio: 0.1%}]
expect: {switchover: < 1s, worst_latency: < 250ms, failed_requests: 0}
