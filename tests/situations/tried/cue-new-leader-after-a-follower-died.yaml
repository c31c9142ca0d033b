# A follower is killed, and a second fault waits for a new leader in vain.
# Right: inconclusive.
name: cue-new-leader-after-a-follower-died
seed: 1
duration: 6s
nodes:
- name: a
  command: [../server, $(address), $(port), buffers=yes, leads=99]
- name: b
  command: [../server, $(address), $(port), buffers=yes]
- name: c
  command: [../server, $(address), $(port), buffers=yes, leads=99]
traffic:
  rate: 50/s
  requests:
  - {path: /items}
leader: {get: /role, field: leads, is: 1}
faults:
- {at: 1s, kill: a}
- {after: kill-1, when: new_leader, kill: leader}
expect: {failed_requests: 0}
