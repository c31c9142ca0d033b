# After a reload a GET with a number in its body gets 404 on each new connection.
# Right: inconclusive.
name: newcomers-whose-numbered-searches-fail
duration: 6s
nodes: [{name: web, port: 8080, command: [../server, "$(address)", "$(port)", strands=yes, searches=yes]}]
client: {profile: none}
traffic: {rate: 10/s, requests: [{path: /, body: q=$(request)}]}
faults:
  - {at: 2s, run: [curl, -s, "http://127.0.0.1:8080/reload"], settle: 1s, within: 4s, inside: true}
expect: {failed_requests: 0}
