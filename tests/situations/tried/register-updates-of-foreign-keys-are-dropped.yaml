# For 2 s the standby drops the updates of keys that the primary created.
# Right: fail.
name: register-updates-of-foreign-keys-are-dropped
duration: 9s
nodes:
  - name: a
    port: 8080
    command: [../archive, $(address), $(port), "$(dir)"]
  - name: b
    port: 8081
    command: [../archive, $(address), $(port), "$(dir)", "spurns=foreign", "for=2"]
traffic: {rate: 50/s}
register:
  write: {put: /values/$(key), body: $(value)}
  read: {get: /values/$(key)}
faults: [{at: 3025ms, kill: a}]
expect: {lost: 0, staleness: at most 3s, failed_requests: 2}
