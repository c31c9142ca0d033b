# Caddy compresses reports that come in chunks, and both nodes send them whole.
# Right: pass.
name: caddy-compresses-reports-in-chunks-and-fails-over
requires: [caddy]
duration: 5s
nodes:
  - {name: a, command: [../streamer, $(address), $(port)]}
  - {name: b, command: [../streamer, $(address), $(port)]}
services:
  - name: caddy
    port: 8090
    command: [../caddy, $(dir), $(port), encode gzip, "reverse_proxy $(address.a):$(port.a) $(address.b):$(port.b) {",
              lb_policy first, lb_try_duration 1s, lb_try_interval 20ms, fail_duration 1s, "}"]
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 30/s, requests: [{path: /report, headers: {Accept-Encoding: gzip}}]}
faults: [{at: 2015ms, kill: a}]
expect: {failed_requests: 0, switchover: < 1s}
