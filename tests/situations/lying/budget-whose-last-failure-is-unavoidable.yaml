# Every caller fails since the kill, and a moment of dark time excuses the last.
# Right: inconclusive.
name: budget-whose-last-failure-is-unavoidable
duration: 8s
client: {profile: none}
traffic: {rate: [1000/s, {at: 2s, rate: 2/s}]}
faults:
  - {at: 3s, kill: primary}
  - {at: 7287ms, for: 60ms, blackhole: all}
expect: {success_ratio: 99%}
