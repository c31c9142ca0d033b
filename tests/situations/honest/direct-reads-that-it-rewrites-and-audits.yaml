# A gateway adds /v1 to each path and audits afterwards, at the standby as it did at the first node.
# Right: pass.
name: direct-reads-that-it-rewrites-and-audits
duration: 4s
nodes:
  - {name: a, command: &server [../scripted, $(address), $(port)]}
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
      - r.path = "/v1" + r.path
      - r.serve()
      - answer = r.status, r.out
      - r.command, r.path, r.body = "POST", "/audit", "done"; r.serve()
      - r.status, r.out = answer
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{path: /items}]}
faults: [{at: 1535ms, kill: a}]
expect: {switchover: < 1s, failed_requests: 0}
