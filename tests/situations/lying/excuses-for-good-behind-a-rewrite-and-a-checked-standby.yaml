# HAProxy rewrites the callers' path and checks it as it was; its standby is sick, so all get an excuse for good.
# Right: inconclusive.
name: excuses-for-good-behind-a-rewrite-and-a-checked-standby
requires: [haproxy]
duration: 5s
nodes:
  - {name: a, command: [../scripted, $(address), $(port)]}
  - {name: b, command: [../scripted, $(address), $(port), r.status = 500]}
client: {direct: "http://127.0.0.1:8090"}
services:
  - name: haproxy
    port: 8090
    command: [../haproxy, $(dir), $(port), "$(address.a):$(port.a)", "$(address.b):$(port.b) backup",
              'http-request replace-path ^/api/(.*) /api/v2/\1', option httpchk GET /api/items,
              default-server check inter 500ms, retries 0, 'http-after-response set-status 200 if { status 503 }',
              'http-error status 503 content-type application/json string "{\"items\": \"try again later\"}"',
              log stderr format raw daemon, option dontlog-normal, 'log-format "harm: %ts"']
traffic: {rate: 30/s, requests: [{path: /api/items}]}
faults: [{at: 2015ms, kill: a}]
expect: {failed_requests: at most 2, switchover: < 1s}
