# Both nodes lag alike, so reads are as often stale after the fault as before.
# Right: pass.
name: register-budget-of-stale-reads-that-are-usual
duration: 5s
nodes: [{name: a, stub: {copy: 500ms}}, {name: b, stub: {copy: 500ms}}]
traffic: {rate: 50/s}
register:
  write: {put: "/api/values/$(key)", body: {value: "$(value)"}}
  read: {get: "/api/values/$(key)", field: value}
faults: [{at: 2010ms, kill: a}]
expect: {stale_reads: 200, lost: 0, failed_requests: 0}
