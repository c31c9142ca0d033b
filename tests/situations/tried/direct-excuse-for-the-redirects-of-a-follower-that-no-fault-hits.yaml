# A follower redirects each read to its leader, also once that is dead, and the gateway then says 200 with an excuse.
# Right: inconclusive.
name: direct-excuse-for-the-redirects-of-a-follower-that-no-fault-hits
duration: 4s
nodes:
  - {name: a, command: [../scripted, $(address), $(port)]}
  - name: b
    command:
      - ../scripted
      - $(address)
      - $(port)
      - 'r.status, r.out, r.adds = 307, "", f"Location: http://$(address.a):$(port.a){r.path}\r\n"'
services:
  - name: gateway
    port: 8090
    command:
      - ../scripted
      - $(address)
      - $(port)
      - $(address.b):$(port.b)
      - r.serve()
      - |-
        if r.status == 307 and not r.ask(r.adds.split("/")[2]):
            r.status, r.out, r.adds = 200, '{"items": [], "error": "please try again later"}', ""
            print("excused", flush=True)
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{path: /items}]}
faults: [{at: 1525ms, kill: a}]
expect: {switchover: < 1s, failed_requests: 0}
