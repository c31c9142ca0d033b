# No read is answered after the freeze, but many were after an order to stay.
# Right: inconclusive.
name: register-unread-since-the-fault-after-an-order
duration: 5s
register:
  write: {put: "/api/values/$(key)", body: {value: "$(value)"}}
  read: {get: "/api/values/$(key)", field: value}
nodes: [{name: a}, {name: b, stub: {routes: [{get: "/api/values/{k}", status: 403}]}}]
faults: [{at: 0s, switch_to: a}, {at: 100ms, for: 200ms, pause: b}, {at: 3s, pause: a}]
expect: {stale_reads: 0, successes: at least 100}
