# After a reload newcomers get a page for people in place of JSON.
# Right: inconclusive.
name: reload-greets-html
seed: 1
duration: 6s
nodes: [{name: web, port: 23100, command: [../server, "$(address)", "$(port)", "greets=<h1>Welcome</h1>"]}]
client: {profile: none}
traffic: {rate: 10/s, requests: [{path: /}]}
faults:
  - {at: 2s, run: [curl, -s, "http://127.0.0.1:23100/reload"], settle: 1s, within: 4s, inside: true}
expect: {downtime: < 1s}
