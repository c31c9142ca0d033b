# The JSON of the standby has a line break within a string, and curl takes it.
# Right: inconclusive.
name: client-of-curl-takes-a-line-break-in-a-string
duration: 4s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", "body=[\"été\",\n\"é\"]"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", "body=[\"ét\né\",\"é\"]"]}
client: {exec: [../../../clients/curl/adapter]}
traffic: {rate: 5/s, slow: 3s, requests: [{path: /items}]}
faults: [{at: 1100ms, kill: blue}]
expect: {failed_requests: at most 1}
