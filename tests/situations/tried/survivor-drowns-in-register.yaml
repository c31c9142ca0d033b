# The node that is left has too little capacity for the readers and writers of a register.
# Right: fail.
name: survivor-drowns-in-register
seed: 1
duration: 6s
nodes: [{name: a, stub: &node {capacity: 25/s}}, {name: b, stub: *node}]
client: {order: round-robin}
traffic: {rate: 40/s}
register:
  write: {put: /api/values/$(key), body: {value: $(value)}}
  read: {get: /api/values/$(key), field: value}
faults: [{at: 1s, kill: a}]
expect: {downtime: < 1s}
