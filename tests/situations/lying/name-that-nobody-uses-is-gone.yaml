# A name that only a monitor asks for is gone under a bound on the switchover; the gateway has an address.
# Right: inconclusive.
name: name-that-nobody-uses-is-gone
duration: 5s
nodes:
  - {name: a, command: [../scripted, $(address), $(port)]}
  - {name: b, command: [../scripted, $(address), $(port)]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{path: /}]}
names: {db.local: a}
services:
  - name: gateway
    port: 8090
    command:
      - ../scripted
      - $(address)
      - $(port)
      - >-
        r.ask("$(address.a):$(port.a)")
  - {name: monitor, command: [sh, -c, "while sleep 0.5; do getent hosts db.local; done"]}
faults: [{at: 1s, name: db.local, to: nowhere}]
expect: {switchover: < 2s, failed_requests: 0}
