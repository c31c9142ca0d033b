# The hung requests time out after the fault. The client leaves then, and returns.
# Right: pass.
name: able-again-before-the-client-leaves-for-a-while
duration: 9s
nodes:
  - {name: a, port: 8080, stub: {latency: 80ms}}
  - {name: b, port: 8081, stub: {latency: 80ms}}
traffic: {rate: 20/s}
faults: [{at: 2s, for: 1s, hang: a}]
expect: {failback: < 5s}
