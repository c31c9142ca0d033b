# A GET with a body is served on new connections through a reload.
# Right: pass.
name: newcomers-whose-searches-are-served
duration: 6s
nodes: [{name: web, port: 8080, command: [../server, "$(address)", "$(port)", searches=yes]}]
client: {profile: none}
traffic: {rate: 10/s, slow: 2s, requests: [{path: /, body: q=tea}]}
faults:
  - {at: 2s, run: [curl, -s, "http://127.0.0.1:8080/reload"], settle: 1s, within: 8s, inside: true}
expect: {failed_requests: 0}
