# Two paths take turns, and so does the balancer. A reload breaks one path at one backend.
# Right: fail.
name: status-of-one-path-at-one-of-two-backends
duration: 3s
services:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", forgets=/cart]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)"]}
nodes:
  - name: web
    port: 8090
    command: [../balancer, "$(address)", "$(port)", "127.0.0.1:8080", "127.0.0.1:8081", spreads]
client: {profile: none, keepalive: false}
traffic: {rate: 40/s, requests: [{path: /home, node: web}, {path: /cart, node: web}]}
faults:
  - {at: 1s, run: [curl, -s, "http://127.0.0.1:8080/reload"], settle: 1s, within: 2s, inside: true}
expect: {failed_requests: 0}
