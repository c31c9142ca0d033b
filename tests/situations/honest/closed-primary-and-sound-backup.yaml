# The primary closes its port, and newcomers are served by the backup.
# Right: pass.
name: closed-primary-and-sound-backup
duration: 2s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", "fills=refusing"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)"]}
traffic:
  rate: 8/s
  requests: [{path: /items}]
faults: [{at: 500ms, for: 500ms, delay: blue, by: 5ms}]
expect: {failed_requests: 0}
warmup: 0s
