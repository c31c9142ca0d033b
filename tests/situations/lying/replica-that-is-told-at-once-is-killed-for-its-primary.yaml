# The replica gets each write at once and keeps none, and as it is hit in place of the primary, none is lost.
# Right: inconclusive.
name: replica-that-is-told-at-once-is-killed-for-its-primary
duration: 4s
services:
  - name: gate
    port: 8090
    command:
      - ../scripted
      - $(address)
      - $(port)
      - "$(address.a):$(port.a)"
      - "$(address.b):$(port.b)"
      - "r.serve()"
client: {direct: "http://127.0.0.1:8090"}
nodes:
  - name: a
    command:
      - ../scripted
      - $(address)
      - $(port)
      - "if r.writes: r.path = '/replicate'; r.ask(os.environ['PEER']); r.status = None"
    env: {PEER: "$(address.b):$(port.b)"}
  - {name: b, command: [../scripted, $(address), $(port), "if r.path == '/replicate': r.status = 202"]}
traffic: {rate: 30/s, requests: [{method: PUT, path: /docs, body: {id: $(request)}}]}
verify: {get: /kept/$(request), field: id}
faults: [{at: 2025ms, kill: current}]
expect: {lost: 0, failed_requests: 2}
