# Two nodes go one after the other. What was at stake at the first kill is read only before the second.
# Right: pass.
name: register-whose-first-key-is-read-only-early
duration: 10s
register:
  write: {put: "/api/values/$(key)", body: {value: "$(value)"}}
  read: {get: "/api/values/$(key)", field: value}
traffic: {rate: 5/s}
faults: [{at: 500ms, pause: primary}, {at: 5500ms, kill: backup-1}]
expect: {downtime: < 3s, stale_reads: at most 1, lost: 0}
