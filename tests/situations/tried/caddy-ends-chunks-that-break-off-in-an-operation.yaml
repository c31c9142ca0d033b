# An operation stops the database, the server breaks reports off, and Caddy gives the half a proper end.
# Right: inconclusive.
name: caddy-ends-chunks-that-break-off-in-an-operation
requires: [caddy]
duration: 5s
x-app: &app [../streamer, $(address), $(port), "syncs=$(dir)/data/log"]
nodes: [{name: a, command: *app}, {name: b, command: *app}]
services:
  - name: caddy
    port: 8090
    command: [../caddy, $(dir), $(port), "reverse_proxy $(address.a):$(port.a) $(address.b):$(port.b) {",
              lb_policy first, lb_try_duration 1s, lb_try_interval 20ms, fail_duration 1s, "}"]
  - {name: folder, command: [sh, -c, "mkdir $(dir)/data; exec sleep 60"]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 30/s, requests: [{path: /report}]}
faults: [{at: 1s, inside: true, settle: 1s, run: [sh, -c, "cd $BASCULE_DIR; mv data old; sleep 2; mv old data"]}]
expect: {failed_requests: 0}
