# Every second caller gets an error for ever, which a late slowness does not change.
# Right: inconclusive.
name: budget-that-goes-on-past-a-late-lasting-fault
duration: 6s
client: {profile: none}
traffic: {rate: 20/s}
faults:
  - {at: 2s, respond: primary, status: 503, ratio: 50%}
  - {at: 4487ms, slow: all, by: 150ms}
expect: {failed_requests: at most 50}
