# The standby's JSON breaks off before it is packed.
# Right: fail.
name: json-in-deflate-breaks-off
duration: 4s
nodes:
  - name: a
    port: 8080
    command: [../odd, "$(address)", "$(port)", packs=deflate]
  - name: b
    port: 8081
    command: [../odd, "$(address)", "$(port)", packs=deflate, keeps=0.8]
traffic: {rate: 10/s, requests: [{path: /items, headers: {Accept-Encoding: deflate}}]}
faults: [{at: 1500ms, kill: a}]
expect: {switchover: < 1s, failed_requests: 0}
