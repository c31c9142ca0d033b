# A spare is killed amid an operation, which must not vouch for the bound at that kill.
# Right: inconclusive.
name: spare-killed-amid-operation
duration: 5s
nodes:
  - {name: a, port: 28720, command: [../server, $(address), $(port)]}
  - {name: b, port: 28721, command: [../server, $(address), $(port)]}
traffic: {rate: 20/s}
faults:
  - {at: 1s, run: ["true"], settle: 3s, inside: true}
  - {at: 2s, kill: b, expect: {outage: 1s}}
expect: {failed_requests: 0}
