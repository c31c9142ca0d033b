# After a reload newcomers get 404; a generous downtime does not cover that.
# Right: inconclusive.
name: reload-strands-two-budgets
seed: 1
duration: 6s
nodes: [{name: web, port: 23100, command: [../server, "$(address)", "$(port)", strands=yes]}]
client: {profile: none}
traffic: {rate: 10/s, requests: [{path: /}]}
faults:
  - {at: 2s, run: [curl, -s, "http://127.0.0.1:23100/reload"], settle: 1s, within: 4s, inside: true}
expect: {downtime: < 10s, outage: < 1s}
