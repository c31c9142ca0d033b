# The standby, whose clock is 2 s behind, drops updates of fresh keys early in the run.
# Right: fail.
name: register-clock-behind-after-3-s
duration: 9s
nodes:
  - name: a
    port: 8080
    command: [../archive, $(address), $(port), "$(dir)"]
  - name: b
    port: 8081
    command: [../archive, $(address), $(port), "$(dir)", "skew=2"]
traffic: {rate: 50/s}
register:
  write: {put: /values/$(key), body: $(value)}
  read: {get: /values/$(key)}
faults: [{at: 3025ms, kill: a}]
expect: {lost: 0, staleness: at most 3s, failed_requests: 2}
