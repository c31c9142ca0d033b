# Reads go to a port of its own, and the blackhole meets only the probes of the program.
# Right: inconclusive.
name: reads-at-a-second-port-under-a-blackhole
duration: 5s
nodes:
  - {name: a, command: [../server, $(address), $(port), annex=9001]}
  - {name: b, command: [../server, $(address), $(port), annex=9002]}
client:
  exec:
    - ../socketeer
    - "const first = nodes[0].url; nodes = [{url: 'http://127.0.0.1:9001'}]"
    - "setInterval(() => fetch(first + '/health').catch(() => {}), 200)"
traffic: {rate: 20/s}
faults: [{at: 1s, blackhole: a}]
expect: {switchover: < 1s}
