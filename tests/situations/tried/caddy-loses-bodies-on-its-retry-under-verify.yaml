# Caddy sends writes on without their body, so they fail or are kept empty.
# Right: fail.
name: caddy-loses-bodies-on-its-retry-under-verify
nodes:
  - {name: primary, command: &s [../scripted, $(address), $(port)], env: &e {SHELF: $(dir)}}
  - {name: backup, command: *s, env: *e}
services:
  - name: caddy
    port: 8090
    command: [sh, -c, 'echo "$FILE" | exec caddy run --adapter caddyfile --config -']
    env:
      XDG_CONFIG_HOME: $(dir)
      XDG_DATA_HOME: $(dir)
      FILE: |
        {
          admin off
        }
        http://127.0.0.1:8090 {
          reverse_proxy 127.0.0.1:$(port.primary) 127.0.0.1:$(port.backup) {
            lb_policy first
            fail_duration 200ms
            lb_try_duration 2s
            lb_try_interval 20ms
          }
        }
client: {direct: "http://127.0.0.1:8090"}
duration: 5s
traffic: {rate: 20/s, requests: [{method: POST, path: /docs, body: {id: $(request), seat: a}}]}
verify: {get: /kept/$(request), field: seat}
faults: [{at: 1s, kill: primary}]
expect: {lost: 0, failed_requests: 0}
