# Few callers move to a backup whose every answer takes 80 ms longer than the one before.
# Right: inconclusive.
name: sparse-callers-backup-tires
duration: 8s
nodes:
  - {name: primary, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: backup, port: 8081, command: [../server, "$(address)", "$(port)", tires=0.08]}
client: {health_check: none}
traffic: {rate: 2/s, slow: 2s}
faults: [{at: 1200ms, kill: primary}]
expect: {worst_latency: < 2s}
