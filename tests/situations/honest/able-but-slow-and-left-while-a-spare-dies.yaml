# The client leaves the slow primary in time, and the death of a spare changes nothing of that.
# Right: pass.
name: able-but-slow-and-left-while-a-spare-dies
duration: 10s
client: {eject_after: 20}
traffic: {rate: 20/s}
faults:
  - {at: 2s, for: 6s, slow: primary, by: 900ms}
  - {at: 2150ms, kill: backup-2}
expect: {first_success: < 3s, latency.max: < 2s}
