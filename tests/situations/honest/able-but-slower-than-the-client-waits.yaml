# 100 ms are no slight fault for a client that waits for 90. It is right to give the node up.
# Right: pass.
name: able-but-slower-than-the-client-waits
duration: 8s
client: {attempt_timeout: 90ms}
faults:
  - {at: 1s, for: 2s, slow: primary, by: 100ms}
  - {at: 6s, kill: primary}
expect: {switchover: < 1s, wrong_ejections: 0}
