# One read in ten is sent to the login, which the gateway fetches, and each for 1.5 s after the kill.
# Right: inconclusive.
name: burst-of-logins-among-usual-ones
duration: 25s
nodes:
  - {name: a, command: [../scripted, $(address), $(port), "if r.n % 11 == 0 and r.path == '/items': r.status = 302"]}
  - name: b
    command:
      - ../scripted
      - $(address)
      - $(port)
      - "if (r.n % 11 == 0 or r.n < 150) and r.path == '/items': r.status = 302"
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
      - "if r.status == 302: r.path = '/login'; r.serve()"
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 50/s, requests: [{path: /items}]}
faults: [{at: 5s, kill: a}]
expect: {switchover: < 1s, failed_requests: at most 2}
