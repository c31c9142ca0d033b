# A gateway audits each PUT at the primary, both answer 204, and the writes never go back to it.
# Right: inconclusive.
name: direct-failback-of-writes-by-the-audits-that-go-to-the-primary
duration: 5s
nodes:
  - name: a
    stub: &stub
      routes:
        - {put: /seat, status: 204}
        - {post: /audit, status: 204}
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
      - |-
        if "left" in memory or not r.ask(nodes[0]):
            memory["left"] = True; r.ask(nodes[1]); answer = r.status, r.out, r.type; print("served by b", flush=True)
        else: answer = r.status, r.out, r.type
      - r.command, r.path = "POST", "/audit"; r.ask(nodes[0]); r.status, r.out, r.type = answer
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{method: PUT, path: /seat, body: {id: $(request)}}]}
faults: [{at: 1035ms, for: 1s, kill: a}]
expect: {failback: < 1s, failed_requests: 0}
