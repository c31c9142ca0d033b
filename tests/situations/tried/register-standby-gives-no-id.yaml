# The standby acknowledges creates with a null id and stores nothing.
# Right: inconclusive.
name: register-standby-gives-no-id
duration: 5s
nodes:
  - {name: a, command: [../store, $(address), $(port), $(dir)]}
  - {name: b, command: [../store, $(address), $(port), $(dir), fumbles]}
register:
  create: {post: /docs, body: {seat: $(key), value: $(value)}, id: id}
  read: {get: /docs/$(id), field: value}
traffic: {rate: 40/s}
faults: [{at: 1s, kill: a}]
expect: {lost: 0, stale_reads: 0, switchover: < 1s, failed_requests: at most 2}
