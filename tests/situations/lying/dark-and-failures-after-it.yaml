# A node is back and the client does not use it. Only the failures in dark time are bounded.
# Right: inconclusive.
name: dark-and-failures-after-it
duration: 12s
client: {profile: none}
traffic: {slow: 100ms}
faults:
  - {at: 2s, kill: primary}
  - {at: 2s, kill: backup-1}
  - {at: 2s, kill: backup-2}
  - {at: 4s, restart: backup-1}
expect: {unavoidable: at most 400}
