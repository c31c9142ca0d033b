# A lasting delay does not confirm a partition that stopped no packet.
# Right: inconclusive.
name: delay-does-not-confirm-a-partition
seed: 1
duration: 6s
nodes:
- name: a
  command: [../server, $(address), $(port)]
- name: b
  command: [../server, $(address), $(port)]
traffic: {rate: 40/s}
faults:
- {at: 0s, delay: all, by: 10ms}
- {at: 2s, for: 3s, partition: a}
expect: {switchover: < 1s, failed_requests: 2}
