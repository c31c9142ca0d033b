# For 6 s one caller in six is slow, and for the rest of the run only a few are.
# Right: inconclusive.
name: slow-stretch-among-a-few-who-are-always-slow
nodes: [{name: a, port: 8080}, {name: b, port: 8081}]
duration: 16s
client: {health_check: none}
traffic: {rate: 200/s}
faults:
  - {at: 1s, kill: a}
  - {at: 1s, for: 6s, slow: b, by: 600ms, ratio: 16%}
  - {at: 7100ms, slow: b, by: 600ms, ratio: 2%}
expect: {failed_requests: 0}
