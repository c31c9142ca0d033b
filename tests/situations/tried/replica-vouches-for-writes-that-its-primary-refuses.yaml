# The upgraded primary ships each write and then refuses it, and the gateway thanks for it.
# Right: inconclusive.
name: replica-vouches-for-writes-that-its-primary-refuses
services:
  - name: gate
    port: 8090
    command:
      - ../scripted
      - $(address)
      - $(port)
      - "$(address.a):$(port.a)"
      - "$(address.b):$(port.b)"
      - "if r.ask(nodes[0]): r.status, r.out = 201, '{\"taken\": true}'"
client: {direct: "http://127.0.0.1:8090"}
duration: 5s
nodes:
  - name: a
    command: [../scripted, $(address), $(port), &ships "p = r.path; r.path = '/replicate'; r.ask(os.environ['PEER'])",
              "r.path, r.status = p, None"]
    env: {PEER: "$(address.b):$(port.b)"}
  - {name: b, command: [../scripted, $(address), $(port)]}
traffic: {rate: 30/s, requests: [{method: PUT, path: /docs, body: {id: $(request)}}]}
faults:
  - {at: 1s, upgrade: a, each: 1s, to: {command: [../scripted, $(address), $(port), *ships,
     "r.path, r.status = p, 500 if r.n % 2 else None"]}}
expect: {downtime: < 2s}
