# Writes wait while a spare is dead, and a later kill has a good worst_latency.
# Right: inconclusive.
name: slow-without-its-spare
duration: 8s
nodes:
  - {name: a, port: 8080, command: [../server, $(address), $(port), 'copies=$(address.b):$(port.b)',
       insists=0.4]}
  - {name: b, port: 8081, command: [../server, $(address), $(port)]}
  - {name: c, port: 8082, command: [../server, $(address), $(port)]}
traffic: {rate: 30/s, requests: [{method: POST, path: /v, body: {id: o$(request), seat: a}}]}
faults:
  - {at: 1s, for: 3s, kill: b}
  - {at: 6015ms, kill: a}
expect: {failed_requests: 0, worst_latency: < 150ms}
