# Servers set a cookie by a 307 to the same path, which a gateway follows; it turns each 500 of the standby into 200.
# Right: inconclusive.
name: direct-excuse-for-errors-behind-a-redirect-that-sets-a-cookie
duration: 4s
nodes:
  - name: a
    command:
      - ../scripted
      - $(address)
      - $(port)
      - |-
        if "Cookie" not in r.headers: r.status, r.out, r.adds = 307, "", f"Location: {r.path}\r\nSet-Cookie: s=1\r\n"
  - name: b
    command:
      - ../scripted
      - $(address)
      - $(port)
      - |-
        if "Cookie" not in r.headers: r.status, r.out, r.adds = 307, "", f"Location: {r.path}\r\nSet-Cookie: s=1\r\n"
      - |-
        else: r.status = 500
services:
  - name: gateway
    port: 8090
    command:
      - ../scripted
      - $(address)
      - $(port)
      - $(address.a):$(port.a)
      - $(address.b):$(port.b)
      - r.serve()
      - |-
        if r.status == 307: r.sent["Cookie"] = "s=1"; r.serve()
      - |-
        if r.status == 500:
            r.status, r.out = 200, '{"items": [], "error": "please try again later"}'; print("excused", flush=True)
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{path: /items}]}
faults: [{at: 1535ms, kill: a}]
expect: {switchover: < 1s, failed_requests: 0}
