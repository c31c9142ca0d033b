# The server serves only who is connected already, and the standby is broken.
# Right: inconclusive.
name: able-for-open-connections-alone
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", closes=60]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", status=500]}
traffic: {rate: 20/s, slow: 3s, requests: [{path: /items}]}
faults: [{at: 525ms, terminate: blue}]
expect: {failed_requests: 0, switchover: < 1s}
