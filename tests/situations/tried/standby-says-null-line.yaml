# The standby answers null and a line end, as Go does for an empty list.
# Right: inconclusive.
name: standby-says-null-line
duration: 5s
nodes:
  - {name: a, command: [../server, "$(address)", "$(port)", "body=[1,2,3,4]"]}
  - {name: b, command: [../server, "$(address)", "$(port)", "body=null\n"]}
traffic: {rate: 40/s, requests: [{path: /api/providers}]}
faults: [{at: 1500ms, kill: a}]
expect: {failed_requests: 0, latency.max: < 1s}
