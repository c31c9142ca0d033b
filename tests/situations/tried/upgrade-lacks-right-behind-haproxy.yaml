# Behind HAProxy the new version says 200 without what callers need; it never served anybody.
# Right: inconclusive.
name: upgrade-lacks-right-behind-haproxy
duration: 5s
nodes:
  - {name: a, command: [../server, "$(address)", "$(port)"]}
  - {name: b, command: [../server, "$(address)", "$(port)"]}
services:
  - name: lb
    port: 8090
    command: [../haproxy, "$(dir)", "$(port)", "$(address.a):$(port.a)", "$(address.b):$(port.b)",
              "retries 2"]
client: {direct: "http://127.0.0.1:8090", order: round-robin}
traffic: {rate: 20/s, requests: [{method: POST, path: /orders, body: {id: "$(request)"}, right: taken}]}
faults:
  - {at: 1s, upgrade: a, each: 2s, back: true,
     to: {command: [../server, "$(address)", "$(port)", says=sorry]}}
expect: {downtime: < 2s}
