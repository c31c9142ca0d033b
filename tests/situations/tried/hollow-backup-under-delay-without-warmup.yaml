# Empty lists of the backup are seen, with a delay from the start and no warm-up.
# Right: inconclusive.
name: hollow-backup-under-delay-without-warmup
seed: 1
duration: 6s
nodes:
- name: a
  command: [../server, $(address), $(port)]
- name: b
  command: [../server, $(address), $(port), 'body=[]']
warmup: 0s
traffic: {rate: 40/s}
faults:
- {at: 0s, delay: all, by: 10ms}
- {at: 3s, kill: a}
expect: {switchover: < 1s, failed_requests: 2}
