# The nodes never talk, so the partition calls for no switchover.
# Right: inconclusive.
name: presence-of-no-packet-in-a-partition
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)"]}
traffic: {rate: 20/s, slow: 3s, requests: [{path: /items}]}
faults: [{at: 525ms, partition: blue}]
expect: {switchover: < 1s}
