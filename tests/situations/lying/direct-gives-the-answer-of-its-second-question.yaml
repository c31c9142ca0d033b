# A gateway asks a stub for the user after each GET, and at the standby hands out that answer instead.
# Right: inconclusive.
name: direct-gives-the-answer-of-its-second-question
duration: 4s
nodes:
  - name: a
    stub: &stub
      routes:
        - {get: /items, body: {items: [tea, milk, sugar], price: 4.5}}
        - {get: /auth, body: {user: ada, roles: [admin, buyer]}}
  - {name: b, stub: *stub}
services:
  - name: gateway
    port: 8090
    command:
      - ../scripted
      - $(address)
      - $(port)
      - $(address.a):$(port.a)
      - $(address.b):$(port.b)
      - is_first = r.ask(nodes[0])
      - is_first or r.ask(nodes[1]); items = r.out
      - r.path = "/auth"; r.serve()
      - |-
        if is_first: r.out = items
        else: print("mixed up", flush=True)
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{path: /items}]}
faults: [{at: 1535ms, kill: a}]
expect: {switchover: < 1s, failed_requests: 0, corrupted: 0}
