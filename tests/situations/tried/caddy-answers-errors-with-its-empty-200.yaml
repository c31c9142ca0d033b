# Caddy has an error route that matches nothing, and callers get an empty answer while all are dead.
# Right: inconclusive.
name: caddy-answers-errors-with-its-empty-200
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
          handle_errors {
            respond 200
          }
        }
client: {direct: "http://127.0.0.1:8090"}
duration: 5s
traffic: {rate: 20/s, requests: [{path: /items}], slow: 3s}
faults: [{at: 1s, for: 2500ms, kill: all}]
expect: {failed_requests: 0}
