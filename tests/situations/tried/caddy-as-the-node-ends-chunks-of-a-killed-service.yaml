# Caddy is the only node; it gives a proper end to the answers that the kill of a server has cut.
# Right: fail.
name: caddy-as-the-node-ends-chunks-of-a-killed-service
requires: [caddy]
duration: 4s
x-app: &app [../server, $(address), $(port), whole=chunks, type=text/plain]
services: [{name: a, port: 8091, command: *app}, {name: b, port: 8092, command: *app}]
nodes:
  - name: caddy
    command: [../caddy, $(dir), $(port), "reverse_proxy $(address.a):$(port.a) $(address.b):$(port.b) {",
              lb_policy first, lb_try_duration 1s, lb_try_interval 20ms, fail_duration 5s, "}"]
client: {profile: none}
traffic: {rate: 50/s, requests: [{path: /report}]}
faults: [{at: 1s, kill: a}]
expect: {failed_requests: 0, switchover: < 1s}
