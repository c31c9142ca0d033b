# Callers come to the new version, and have not returned to the old one when the run ends.
# Right: inconclusive.
name: presence-way-back-that-nobody-asks
duration: 7s
nodes:
  - {name: blue, command: [../server, $(address), $(port), closes=0.2, loads=0.8]}
  - {name: green, command: [../server, $(address), $(port)]}
client: {failback: sticky}
traffic: {rate: 20/s, requests: [{path: /items}]}
faults:
  - {at: 200ms, upgrade: blue, to: {command: [../server, $(address), $(port), closes=1.2]}, each: 2500ms, back: true}
  - {at: 2s, switch_to: blue}
expect: {failed_requests: 5}
