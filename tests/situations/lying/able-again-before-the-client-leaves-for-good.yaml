# The hung requests time out after the fault, and only then the client leaves, never to return.
# Right: fail.
name: able-again-before-the-client-leaves-for-good
duration: 7s
nodes:
  - {name: a, port: 8080, stub: {latency: 80ms}}
  - {name: b, port: 8081, stub: {latency: 80ms}}
client: {failback: sticky}
traffic: {rate: 20/s}
faults: [{at: 2s, for: 1s, hang: a}]
expect: {failback: < 2s}
