# Callers are told for a while that their documents do not exist.
# Right: inconclusive.
name: register-misses-for-a-while
duration: 5s
nodes:
  - {name: a, command: [../store, "$(address)", "$(port)", "$(dir)"]}
  - {name: b, command: [../store, "$(address)", "$(port)", "$(dir)", misses]}
traffic: {rate: 50/s}
register: {write: {put: /docs/$(key), body: {note: $(value)}}, read: {get: /docs/$(key), field: note}}
faults: [{at: 1s, kill: a}]
expect: {lost: 0, failed_requests: at most 2}
