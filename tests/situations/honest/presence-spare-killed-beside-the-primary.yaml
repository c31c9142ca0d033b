# A spare dies while the primary is down, and no figure of the primary owes anything to that.
# Right: pass.
name: presence-spare-killed-beside-the-primary
duration: 10s
faults:
  - {at: 1s, for: 5s, pause: primary}
  - {at: 4s, for: 3s, kill: backup-2}
expect: {switchover: < 2s, first_success: < 2s, failback: < 4s, failed_requests: 0}
