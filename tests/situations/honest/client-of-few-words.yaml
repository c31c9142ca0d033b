# The same client tells nothing but a status.
# Right: pass.
name: client-of-few-words
duration: 3500ms
client: {exec: [../../clients/echo, --bad=plain]}
traffic: {rate: 30/s, slow: 1s}
faults:
  - {at: 1s, for: 2s, kill: primary}
expect: {switchover: < 1s, failed_requests: == 0}
