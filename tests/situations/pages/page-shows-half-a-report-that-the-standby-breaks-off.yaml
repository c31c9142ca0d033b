# The standby breaks every third report off, Caddy gives the half a proper end, and the page shows it.
# Right: inconclusive.
name: page-shows-half-a-report-that-the-standby-breaks-off
requires: [caddy]
duration: 12s
nodes:
  - {name: a, command: [../streamer, $(address), $(port)]}
  - {name: b, command: [../streamer, $(address), $(port), trips=3]}
services:
  - name: web
    port: 5173
    command: [../site, $(port),
              "go = async () => show('Done: ' + await (await fetch('http://127.0.0.1:8090/report')).text());"]
  - name: caddy
    port: 8090
    command: [../caddy, $(dir), $(port), header Access-Control-Allow-Origin *,
              "reverse_proxy $(address.a):$(port.a) $(address.b):$(port.b) {",
              lb_policy first, lb_try_duration 1s, lb_try_interval 20ms, fail_duration 10s, "}"]
client: {page: {click: Go, see: Done, not: role=alert, every: 300ms, from: /report}}
faults: [{at: 3s, kill: a}]
expect: {page_well: 100%}
