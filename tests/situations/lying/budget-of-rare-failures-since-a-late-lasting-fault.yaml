# Trials of a frozen node fail rare callers up to the end, past a late fault that lasts.
# Right: inconclusive.
name: budget-of-rare-failures-since-a-late-lasting-fault
duration: 10s
nodes: 4
client: {retry: {attempts: 1}, health_check: none}
traffic: {rate: 2/s}
faults:
  - {at: 1847ms, slow: primary, by: 700ms, ratio: 20%}
  - {at: 6907ms, pause: primary}
  - {at: 8533ms, slow: current, by: 900ms}
expect: {failed_requests: at most 15, latency.max: < 20s}
