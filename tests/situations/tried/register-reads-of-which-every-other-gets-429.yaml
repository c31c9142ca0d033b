# The standby answers every other read of the register with 429.
# Right: fail.
name: register-reads-of-which-every-other-gets-429
duration: 5s
nodes:
  - name: a
    port: 8080
    command: [../scripted, "$(address)", "$(port)"]
    env: {SHELF: "$(dir)"}
  - name: b
    port: 8081
    command: [../scripted, "$(address)", "$(port)", "if not r.writes and r.n % 2: r.status = 429"]
    env: {SHELF: "$(dir)"}
traffic: {rate: 30/s}
register:
  write: {put: /docs/$(key), body: {note: $(value)}}
  read: {get: /docs/$(key), field: note}
faults: [{at: 2s, kill: a}]
expect: {failed_requests: at most 2, lost: 0, stale_reads: 0}
