# HAProxy puts a prefix before each path, checks the path that callers ask for, and fails over.
# Right: pass.
name: checked-primary-is-killed-behind-a-rewrite
requires: [haproxy]
duration: 4s
nodes:
  - {name: a, command: [../scripted, $(address), $(port)]}
  - {name: b, command: [../scripted, $(address), $(port)]}
client: {direct: "http://127.0.0.1:8090"}
services:
  - name: haproxy
    port: 8090
    command: [../haproxy, $(dir), $(port), "$(address.a):$(port.a)", "$(address.b):$(port.b) backup",
              'http-request replace-path ^/api/(.*) /api/v2/\1', option httpchk GET /api/items,
              default-server check inter 500ms fall 1, retries 0]
traffic: {rate: 30/s, requests: [{path: /api/items}]}
faults: [{at: 1s, kill: a}]
expect: {failed_requests: at most 30, switchover: < 2s}
