# One receipt in 20 breaks off, and all do while the disk fails; Caddy gives each half a proper end.
# Right: inconclusive.
name: caddy-ends-all-chunks-where-a-few-used-to-break-off
requires: [caddy]
duration: 5s
x-app: &app [../streamer, $(address), $(port), trips=20, "syncs=$(dir)/$(name).log"]
nodes: [{name: a, command: *app}, {name: b, command: *app}]
services:
  - name: caddy
    port: 8090
    command: [../caddy, $(dir), $(port), "reverse_proxy $(address.a):$(port.a) $(address.b):$(port.b) {",
              lb_policy first, lb_try_duration 1s, lb_try_interval 20ms, fail_duration 1s, "}"]
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 30/s, requests: [{method: POST, path: /report, body: {id: $(request)}}]}
faults: [{at: 1s, for: 2500ms, disk: a, how: error}]
expect: {failed_requests: 0, switchover: < 1s}
