# A moment of dark time excuses no wait at a node that stays frozen.
# Right: fail.
name: spare-restarts-amid-freeze
duration: 7s
nodes:
  - {name: a, port: 29500, stub: {latency: 80ms}}
  - {name: b, port: 29501, stub: {latency: 80ms}}
client: {profile: none}
traffic: {rate: 20/s}
faults: [{at: 2s, for: 3s, pause: a}, {at: 2400ms, restart: b}]
expect: {worst_latency: < 1s}
