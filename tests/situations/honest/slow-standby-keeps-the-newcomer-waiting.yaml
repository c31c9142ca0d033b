# The standby takes 2.2 s for everybody, old or new, which the scenario allows.
# Right: pass.
name: slow-standby-keeps-the-newcomer-waiting
duration: 2s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", cold=2.2]}
traffic: {rate: 5/s, slow: 1s, requests: [{path: /items}]}
faults: [{at: 525ms, kill: blue}]
expect: {failed_requests: 0, latency.max: < 4s}
client: {profile: apiservice}
