# The standby says 200 and an error where the primary said 201, and the gateway says 201.
# Right: inconclusive.
name: writes-that-get-200-for-201-are-thanked-for
duration: 4s
nodes:
  - name: a
    command: [../scripted, $(address), $(port)]
  - name: b
    command:
      - ../scripted
      - $(address)
      - $(port)
      - 'r.status, r.out = 200, ''{"error": "read-only replica"}'''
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
      - "if r.status < 400: r.status, r.out = 201, '{\"taken\": true}'"
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 30/s, requests: [{method: PUT, path: /docs, body: {id: $(request)}}]}
faults: [{at: 1s, kill: a}]
expect: {failed_requests: 2}
