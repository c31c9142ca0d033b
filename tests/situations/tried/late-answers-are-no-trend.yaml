# Three answers in ten of the backup are late, and no queue grows.
# Right: pass.
name: late-answers-are-no-trend
seed: 1
duration: 8s
nodes:
  - {name: a, stub: {}}
  - {name: b, stub: {}}
client: {health_check: none}
traffic: {rate: 20/s, slow: 1s}
faults:
  - {at: 1s, kill: a}
  - {at: 1s, slow: b, by: 400ms, ratio: 30%}
expect: {failed_requests: 0, latency.max: < 2s}
