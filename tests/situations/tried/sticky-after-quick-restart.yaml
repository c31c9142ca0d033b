# A restart of a moment drives a sticky client away for good.
# Right: fail.
name: sticky-after-quick-restart
duration: 7s
nodes:
  - {name: a, port: 29500, stub: {latency: 200ms}}
  - {name: b, port: 29501, stub: {latency: 200ms}}
client: {failback: sticky}
traffic: {rate: 20/s}
faults: [{at: 2s, restart: a}]
expect: {failback: < 2s}
