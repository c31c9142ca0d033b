# HAProxy needs 5 to 6 s to leave the dead node, and nothing hides that.
# Right: fail.
name: failover-of-six-seconds-without-a-cache
requires: [haproxy]
duration: 10s
nodes:
  - name: a
    command: &clock
      - ../scripted
      - $(address)
      - $(port)
      - "r.status, r.out = 200, json.dumps({'now': '%.3f' % time.time()})"
  - {name: b, command: *clock}
services:
  - name: haproxy
    port: 8091
    command: [../haproxy, $(dir), $(port), "$(address.a):$(port.a)", "$(address.b):$(port.b)",
              balance first, retries 0, default-server maxconn 100 check inter 1s fall 6]
client: {direct: "http://127.0.0.1:8091"}
traffic: {rate: 20/s, requests: [{path: /price}]}
faults: [{at: 1s, kill: a}]
expect: {switchover: < 1s, failed_requests: 0}
