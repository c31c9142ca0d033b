# A TLS spare ends by itself after the kill.
# Right: inconclusive.
name: died-stub-under-tls
duration: 4s
nodes:
  - {name: blue, stub: {tls: true}}
  - {name: green, stub: {tls: true}}
  - {name: red, stub: {tls: true, exit_after: 4s}}
traffic: {rate: 20/s}
faults: [{at: 1s, kill: blue}]
expect: {switchover: < 1s, failed_requests: 0}
