# blue has always sent callers to green by HTTPS, and goes on when green is dead.
# Right: fail.
name: redirect-by-https-to-the-dead-leader
duration: 2s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", status=307,
     "location=https://green.example:8081{path}"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)"]}
traffic: {rate: 20/s, slow: 2s, requests: [{path: /items, right: [200, 307]}]}
faults: [{at: 1s, kill: green}]
expect: {failed_requests: 0}
