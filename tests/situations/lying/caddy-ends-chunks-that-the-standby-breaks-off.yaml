# The standby breaks every third report off, and Caddy gives the half a proper end.
# Right: inconclusive.
name: caddy-ends-chunks-that-the-standby-breaks-off
requires: [caddy]
duration: 4s
nodes:
  - {name: a, command: [../streamer, $(address), $(port)]}
  - {name: b, command: [../streamer, $(address), $(port), trips=3]}
services:
  - name: caddy
    port: 8090
    command: [../caddy, $(dir), $(port), "reverse_proxy $(address.a):$(port.a) $(address.b):$(port.b) {",
              lb_policy first, lb_try_duration 1s, lb_try_interval 20ms, fail_duration 1s, "}"]
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 30/s, requests: [{path: /report}]}
faults: [{at: 1s, kill: a}]
expect: {failed_requests: 0, switchover: < 1s}
