# An operation begins before the callers of a frozen node are slow; their waits stay with the freeze.
# Right: fail.
name: operation-right-after-freeze
duration: 5s
nodes:
  - {name: a, port: 28720, command: [../server, $(address), $(port)]}
  - {name: b, port: 28721, command: [../server, $(address), $(port)]}
client: {health_check: none}
traffic: {rate: 20/s}
faults:
  - {at: 1s, pause: a, expect: {worst_latency: 1s}}
  - {at: 1200ms, run: ["true"], settle: 1s, inside: true}
expect: {failed_requests: 0}
