# A name is gone, only a monitor asks for it, and the gateway would fail at its next look-up.
# Right: inconclusive.
name: name-gone-and-asked-for-only-by-a-monitor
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
        import socket; r.ask(memory.get("at") or memory.setdefault("at", socket.gethostbyname("db.local") + ":8080"))
  - {name: monitor, command: [sh, -c, "while sleep 0.5; do getent hosts db.local; done"]}
faults: [{at: 1s, name: db.local, to: nowhere}]
expect: {switchover: < 2s, failed_requests: 0}
