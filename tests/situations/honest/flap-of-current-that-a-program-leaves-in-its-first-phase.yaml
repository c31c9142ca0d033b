# A sound client program leaves the current node for good in the first phase of a flap, and nobody is harmed.
# Right: pass.
name: flap-of-current-that-a-program-leaves-in-its-first-phase
duration: 4s
nodes:
  - {name: a, command: [../scripted, $(address), $(port)]}
  - {name: b, command: [../scripted, $(address), $(port)]}
client: {exec: [../caller]}
traffic: {rate: 20/s}
faults: [{at: 225ms, flap: current, every: 1500ms, down: 900ms, how: pause}]
expect: {failed_requests: 0, worst_latency: < 1s}
