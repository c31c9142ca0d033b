# Three rare callers fail, and the next ones are served by the backup.
# Right: pass.
name: budget-of-rare-callers-who-come-back
duration: 30s
client: {retry: {attempts: 1}, health_check: none, eject_after: 3, eject_for: 30s}
traffic: {rate: 1/s}
faults: [{at: 24500ms, kill: primary}]
expect: {failed_requests: at most 10}
