# The gateway thanks for a 409, which one write in ten gets, and each for 1.5 s after the kill.
# Right: inconclusive.
name: burst-of-conflicts-is-thanked-for-among-usual-ones
duration: 25s
nodes:
  - {name: a, command: [../scripted, $(address), $(port), "if r.n % 10 == 0: r.status = 409"]}
  - name: b
    command:
      - ../scripted
      - $(address)
      - $(port)
      - "if r.n % 10 == 0 or r.n < 75: r.status = 409"
services:
  - name: gateway
    port: 8090
    command:
      - ../scripted
      - $(address)
      - $(port)
      - $(address.a):$(port.a)
      - $(address.b):$(port.b)
      - "r.serve()"
      - "if r.status == 409: r.status, r.out = 201, '{\"taken\": true}'"
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 50/s, requests: [{method: PUT, path: /docs, body: {id: $(request)}}]}
faults: [{at: 5s, kill: a}]
expect: {switchover: < 1s, failed_requests: at most 2}
