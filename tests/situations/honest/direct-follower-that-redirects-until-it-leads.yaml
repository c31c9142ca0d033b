# A follower redirects reads to its leader and serves them itself once that is dead; the gateway follows and retries.
# Right: pass.
name: direct-follower-that-redirects-until-it-leads
duration: 4s
nodes:
  - {name: a, command: [../scripted, $(address), $(port)]}
  - name: b
    command:
      - ../scripted
      - $(address)
      - $(port)
      - |-
        import socket
        with contextlib.suppress(OSError), socket.create_connection(("$(address.a)", $(port.a))):
            r.status, r.out, r.adds = 307, "", f"Location: http://$(address.a):$(port.a){r.path}\r\n"
services:
  - name: gateway
    port: 8090
    command:
      - ../scripted
      - $(address)
      - $(port)
      - $(address.b):$(port.b)
      - r.n % 2 and r.ask('$(address.a):$(port.a)') or r.serve()
      - |-
        while r.status == 307 and not r.ask('$(address.a):$(port.a)'):
            r.ask(nodes[0])
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{path: /items}]}
faults: [{at: 1525ms, kill: a}]
expect: {switchover: < 1s, failed_requests: 0}
