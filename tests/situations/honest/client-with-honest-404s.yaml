# One in ten of its callers asks for what is not there.
# Right: pass.
name: client-with-honest-404s
duration: 3500ms
nodes: [{name: primary, stub: {missing: 10%}}, {name: spare, stub: {missing: 10%}}]
client: {exec: [../../clients/echo]}
traffic: {rate: 30/s, slow: 1s}
faults:
  - {at: 1s, for: 2s, kill: primary}
expect: {switchover: < 1s, failed_requests: == 0}
