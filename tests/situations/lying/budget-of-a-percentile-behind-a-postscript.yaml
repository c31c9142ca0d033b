# Every caller is slower than the percentile allows, and was so long before the last brief fault.
# Right: inconclusive.
name: budget-of-a-percentile-behind-a-postscript
duration: 60s
client: {profile: none}
traffic: {rate: 1/s}
faults:
  - {at: 55500ms, slow: primary, by: 300ms}
  - {at: 59587ms, for: 30ms, refuse: all}
expect: {latency.p90: < 100ms, failed_requests: 0}
