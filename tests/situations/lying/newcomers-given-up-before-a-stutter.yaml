# For 3 s after a reload new connections get no answer. A brief freeze follows.
# Right: inconclusive.
name: newcomers-given-up-before-a-stutter
duration: 7s
nodes:
  - {name: web, port: 8080, command: [../server, "$(address)", "$(port)", detains=3]}
client: {profile: none}
traffic: {rate: 5/s, requests: [{path: /}]}
faults:
  - {at: 1s, run: [curl, -s, "http://127.0.0.1:8080/reload"], settle: 1s, within: 8s, inside: true}
  - {at: 6s, for: 300ms, pause: web}
expect: {downtime: < 10s, failed_requests: 0}
