# A read or two were stale before the fault, and most are since, up to the end.
# Right: inconclusive.
name: register-budget-of-stale-reads-that-were-rare
duration: 5s
nodes: [{name: a, stub: {copy: 25ms}}, {name: b, stub: {copy: 500ms}}]
traffic: {rate: 50/s}
register:
  write: {put: "/api/values/$(key)", body: {value: "$(value)"}}
  read: {get: "/api/values/$(key)", field: value}
faults: [{at: 2010ms, kill: a}]
expect: {stale_reads: 100, lost: 0, failed_requests: 0}
