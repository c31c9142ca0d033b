# The state of a job is always told with 202, to newcomers as to everybody.
# Right: pass.
name: newcomers-get-the-202-that-callers-get
duration: 3s
nodes:
  - {name: a, command: [../scripted, $(address), $(port), r.status = 202], env: {SHELF: $(dir)}}
client: {profile: none}
traffic: {rate: 10/s, slow: 2s, requests: [{path: /items}]}
faults: [{at: 1s, run: ["true"], settle: 2s, inside: true}]
expect: {downtime: 0s}
