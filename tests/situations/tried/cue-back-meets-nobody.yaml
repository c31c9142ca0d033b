# A cued fault with bounds of its own hits the node that is back, to which no caller returned.
# Right: inconclusive.
name: cue-back-meets-nobody
duration: 7s
client: {profile: apiservice}
faults:
  - {at: 1s, for: 2s, kill: primary}
  - {after: kill-1, when: back, for: 2s, pause: primary, expect: {failed_requests: 0, slow_requests: 0}}
