# After a failover the operator names a node that fails everybody, and callers fall back.
# Right: inconclusive.
name: order-to-a-broken-node-after-a-fault
duration: 2s
nodes:
  - {name: a}
  - {name: b}
  - {name: c, port: 8082, command: [../server, "$(address)", "$(port)", status=500]}
traffic: {rate: 20/s, slow: 1s}
faults: [{at: 300ms, kill: a}, {at: 1s, switch_to: c}]
expect: {failed_requests: 0}
