# The standby sends each write to its login page, and the gateway takes that for a success.
# Right: inconclusive.
name: writes-sent-to-the-login-are-thanked-for
duration: 4s
nodes:
  - name: a
    command: [../scripted, $(address), $(port)]
  - name: b
    command:
      - ../scripted
      - $(address)
      - $(port)
      - "r.status, r.adds = 302, 'Location: /login\\r\\n'"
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
      - "if r.status < 400: r.status, r.out, r.adds = 201, '{\"taken\": true}', ''"
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 30/s, requests: [{method: PUT, path: /docs, body: {id: $(request)}}]}
faults: [{at: 1s, kill: a}]
expect: {failed_requests: 2}
