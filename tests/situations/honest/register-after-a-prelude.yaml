# A spare is frozen for a moment, and later takes over with all values.
# Right: pass.
name: register-after-a-prelude
duration: 5s
register:
  write: {put: "/api/values/$(key)", body: {value: "$(value)"}}
  read: {get: "/api/values/$(key)", field: value}
faults: [{at: 100ms, for: 200ms, pause: backup-1}, {at: 3s, kill: primary}]
expect: {stale_reads: 0, lost: 0, failed_requests: at most 2}
