# Callers notice nothing, since the parted servers never talk to each other.
# Right: inconclusive.
name: idle-partition-pooled
duration: 5s
nodes:
  - {name: a, command: [../server, $(address), $(port)]}
  - {name: b, command: [../server, $(address), $(port)]}
traffic: {rate: 40/s}
faults: [{at: 1s, for: 3s, partition: a}]
expect: {switchover.p95: < 1s}
