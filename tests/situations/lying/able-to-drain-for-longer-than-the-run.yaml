# blue serves on after SIGTERM until the run is over, so the client that knows no other node is never tried.
# Right: inconclusive.
name: able-to-drain-for-longer-than-the-run
duration: 2s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", drains=60]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)"]}
client: {profile: none}
traffic: {rate: 20/s, requests: [{path: /items}]}
faults: [{at: 500ms, terminate: blue}]
expect: {failed_requests: 0}
