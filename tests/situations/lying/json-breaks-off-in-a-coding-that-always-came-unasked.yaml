# Both nodes always send deflate to those who ask for gzip, and the JSON of the standby breaks off.
# Right: fail.
name: json-breaks-off-in-a-coding-that-always-came-unasked
duration: 4s
nodes:
  - {name: a, port: 8080, command: [../odd, "$(address)", "$(port)", packs=deflate]}
  - {name: b, port: 8081, command: [../odd, "$(address)", "$(port)", packs=deflate, keeps=0.8]}
traffic: {rate: 10/s, requests: [{path: /items, headers: {Accept-Encoding: gzip}}]}
faults: [{at: 1500ms, kill: a}]
expect: {switchover: < 1s, failed_requests: 0}
