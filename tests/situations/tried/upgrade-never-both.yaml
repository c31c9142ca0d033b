# A rolling upgrade with sticky callers: only the spare is upgraded back and forth.
# Right: inconclusive.
name: upgrade-never-both
duration: 6s
nodes:
  - {name: a, command: &c [../server, $(address), $(port)]}
  - {name: b, command: *c}
  - {name: c, command: *c}
client: {failback: sticky}
traffic: {rate: 20/s, requests: [{path: /items}]}
faults: [{at: 1s, upgrade: [b, c], to: {command: [../server, $(address), $(port), stumbles=2]}, each: 1500ms}]
expect: {failed_requests: 0}
