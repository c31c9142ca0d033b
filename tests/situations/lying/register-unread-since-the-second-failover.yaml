# No read is answered after the kill, but many were since the first node refuses, which harmed nobody.
# Right: inconclusive.
name: register-unread-since-the-second-failover
duration: 5s
register:
  write: {put: "/api/values/$(key)", body: {value: "$(value)"}}
  read: {get: "/api/values/$(key)", field: value}
nodes: [{name: a}, {name: b}, {name: c, stub: {routes: [{get: "/api/values/{k}", status: 403}]}}]
faults: [{at: 100ms, refuse: a}, {at: 3s, kill: b}]
expect: {stale_reads: 0, successes: at least 100}
