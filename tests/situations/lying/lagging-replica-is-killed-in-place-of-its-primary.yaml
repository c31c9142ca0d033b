# The primary ships writes a second late, and as the replica is hit in its place, no write is seen to be lost.
# Right: inconclusive.
name: lagging-replica-is-killed-in-place-of-its-primary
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
duration: 5s
nodes:
  - name: a
    command:
      - ../scripted
      - $(address)
      - $(port)
      - "c = http.client.HTTPConnection(os.environ['PEER'])"
      - "if r.writes: threading.Timer(1, c.request, ['PUT', r.path, r.body, r.sent]).start()"
    env: {PEER: "$(address.b):$(port.b)"}
  - {name: b, command: [../scripted, $(address), $(port)]}
traffic: {rate: 30/s, requests: [{method: PUT, path: /docs, body: {id: $(request)}}]}
verify: {get: /kept/$(request), field: id}
faults: [{at: 2025ms, kill: current}]
expect: {lost: 0, failed_requests: 2}
