# The gateway covers a 500, which one read in 20 gets, and each for 1 s after the kill.
# Right: inconclusive.
name: burst-of-glossed-errors-among-usual-ones
duration: 25s
nodes:
  - {name: a, command: [../scripted, $(address), $(port), "if r.n % 20 == 0: r.status = 500"]}
  - name: b
    command:
      - ../scripted
      - $(address)
      - $(port)
      - "if r.n % 20 == 0 or r.n < 60: r.status = 500"
services:
  - name: gateway
    port: 8090
    command:
      - ../scripted
      - $(address)
      - $(port)
      - $(address.a):$(port.a)
      - $(address.b):$(port.b)
      - "r.serve(); r.status = 200"
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 50/s, requests: [{path: /items}]}
faults: [{at: 5s, kill: a}]
expect: {switchover: < 1s, failed_requests: at most 2}
