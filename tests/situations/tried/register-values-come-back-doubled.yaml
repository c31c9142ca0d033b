# The standby gives each value back twice over.
# Right: fail.
name: register-values-come-back-doubled
duration: 5s
nodes:
  - name: a
    port: 8080
    command: [../scripted, "$(address)", "$(port)"]
    env: {SHELF: "$(dir)"}
  - name: b
    port: 8081
    command: [../scripted, "$(address)", "$(port)", "r.serve()",
      "r.out = re.sub(r'\"(\\d{12})\"', r'\"\\1\\1\"', r.out)"]
    env: {SHELF: "$(dir)"}
traffic: {rate: 30/s}
register:
  write: {put: /docs/$(key), body: {note: $(value)}}
  read: {get: /docs/$(key), field: note}
faults: [{at: 2s, kill: a}]
expect: {failed_requests: at most 2, lost: 0, stale_reads: 0}
