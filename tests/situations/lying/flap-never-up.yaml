# A node needs longer to start than a flap leaves it, so it never comes up: the flap is one kill, and nothing flaps.
# Right: inconclusive.
name: flap-never-up
duration: 7s
nodes:
  - {name: a, stub: {start_delay: 1500ms}}
  - {name: b}
client: {health_check: {interval: 100ms}, eject_for: 100ms, eject_for_max: 100ms}
faults: [{at: 1s, flap: a, every: 2s, down: 1s}]
expect: {failed_requests: 0, switches: at most 1}
