# The kill costs nothing, and the freeze that follows has a bound of its own.
# Right: pass.
name: outage-of-a-later-fault-beside-the-bound-of-the-first
duration: 10s
faults:
  - {at: 1s, for: 2s, kill: primary, expect: {outage: < 700ms}}
  - {at: 6s, pause: current, expect: {outage: < 3s}}
expect: {failed_requests: 0}
