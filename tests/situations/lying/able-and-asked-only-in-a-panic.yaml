# The node that is back gets a few requests while the client asks all, and none afterwards.
# Right: fail.
name: able-and-asked-only-in-a-panic
duration: 7s
nodes:
  - {name: a, port: 8080, stub: {latency: 400ms}}
  - {name: b, port: 8081, stub: {latency: 400ms}}
client: {failback: sticky}
traffic: {rate: 20/s, slow: 800ms}
faults: [{at: 2s, for: 2s, kill: a}, {at: 3920ms, restart: b}]
expect: {failback: < 2s, success_ratio: 90%}
