# Two servers are cut off from a third, with which they do not talk meanwhile.
# Right: inconclusive.
name: partition-of-two-stops-no-packet
seed: 1
duration: 5s
nodes:
  - {name: a, command: [../server, $(address), $(port)]}
  - {name: b, command: [../server, $(address), $(port), "joins=$(address.c):$(port.c)"]}
  - {name: c, command: [../server, $(address), $(port)]}
faults: [{at: 1s, for: 3s, partition: [a, b]}]
expect: {switchover: < 1s}
