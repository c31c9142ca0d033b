# The primary is used again at once. That a spare came back too, and is not, is no flaw of the client.
# Right: pass.
name: able-again-like-a-spare-that-nobody-needs
duration: 10s
faults:
  - {at: 2s, for: 1500ms, kill: primary}
  - {at: 2900ms, for: 300ms, pause: backup-2}
expect: {failback: < 3s, failed_requests: 0}
