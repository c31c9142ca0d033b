# A gateway asks a server for the user after each GET, and at the standby hands out that answer instead.
# Right: inconclusive.
name: direct-gives-the-answer-of-its-second-question-at-my-servers
duration: 4s
nodes:
  - name: a
    command: &server
      - ../scripted
      - $(address)
      - $(port)
      - |-
        if r.path == "/auth": r.status, r.out = 200, '{"user": "ada", "roles": ["admin"]}'
  - {name: b, command: *server}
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
expect: {switchover: < 1s, failed_requests: 0}
