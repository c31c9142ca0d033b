# Writes are refused for longer than `outage` allows, which reads keep short.
# Right: inconclusive.
name: dark-for-a-few-writes-beyond-the-outage
seed: 1
duration: 4s
nodes: 1
client: {profile: none}
traffic: {rate: 100/s,
  requests: [{path: /api/providers, weight: 2}, {method: POST, path: /api/reservations, body: {seat: a}}]}
faults: [{at: 1050ms, for: 180ms, wrong_role: all}]
expect: {outage: < 120ms}
