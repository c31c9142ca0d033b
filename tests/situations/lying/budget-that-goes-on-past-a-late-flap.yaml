# Every second caller gets an error for ever, which a late flap does not change.
# Right: inconclusive.
name: budget-that-goes-on-past-a-late-flap
duration: 6s
client: {profile: none}
traffic: {rate: 20/s}
faults:
  - {at: 2s, respond: primary, status: 503, ratio: 50%}
  - {at: 4487ms, for: 1400ms, flap: current, every: 500ms, down: 20ms, how: pause}
expect: {failed_requests: at most 50}
