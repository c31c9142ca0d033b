# The standby acknowledges and drops its first update of each key, which the second of each pair then covers.
# Right: fail.
name: register-first-update-of-each-key-is-dropped
duration: 9s
nodes:
  - name: a
    port: 8080
    command: [../archive, $(address), $(port), "$(dir)"]
  - name: b
    port: 8081
    command: [../archive, $(address), $(port), "$(dir)", "misses=yes"]
traffic: {rate: 50/s}
register:
  write: {put: /values/$(key), body: $(value)}
  read: {get: /values/$(key)}
faults: [{at: 3025ms, kill: a}]
expect: {lost: 0, staleness: at most 1s, failed_requests: 2}
