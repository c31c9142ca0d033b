# HAProxy sends a POST again to the same server after a 500, so every tenth order is made twice, also before the kill.
# Right: inconclusive.
name: writes-that-haproxy-repeats-at-one-server-from-the-start
requires: [haproxy]
duration: 5s
nodes:
  - name: a
    command: &server
      - ../scripted
      - $(address)
      - $(port)
      - r.serve(); print("made", r.key, flush=True)
      - "if r.n % 10 == 0: r.status = 500"
  - {name: b, command: *server}
services:
  - name: balancer
    port: 8090
    command: [../haproxy, $(dir), $(port), "$(address.a):$(port.a)", "$(address.b):$(port.b)",
              balance first, default-server check inter 100ms fall 1 maxconn 100, no option redispatch,
              retries 3, retry-on conn-failure 500]
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{method: POST, path: /orders, body: {id: $(request)}}]}
faults: [{at: 2025ms, kill: a}]
expect: {failed_requests: at most 5}
