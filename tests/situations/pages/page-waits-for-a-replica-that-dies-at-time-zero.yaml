# People wait 2.5 s for each click while the replica is dead from time 0 on.
# Right: fail.
name: page-waits-for-a-replica-that-dies-at-time-zero
duration: 10s
nodes:
  - name: primary
    command:
      - ../scripted
      - $(address)
      - $(port)
      - |
        if not r.ask("127.0.0.1:8081"): sleep(2.5)
        r.status = None
        r.adds = "Access-Control-Allow-Origin: *\r\n"
  - name: backup
    command:
      - ../scripted
      - $(address)
      - $(port)
      - |
        r.adds = "Access-Control-Allow-Origin: *\r\n"
services:
  - name: web
    port: 5173
    command:
      - ../site
      - $(port)
      - |
        go = async () => { await ask('/items', {signal: null}); show('Done'); };
client: {page: {click: Go, see: Done, not: role=alert}}
faults: [{at: 0s, for: 4s, kill: backup}, {at: 6s, kill: primary}]
expect: {switchover: under 1s}
