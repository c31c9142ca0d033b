# The JSON of the standby ends within a character, and curl takes it.
# Right: fail.
name: client-of-curl-takes-json-that-breaks-off
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", "body=[\"été\",\n\"é\"]"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", "body=[\"été\",\n\"é\"]", miscounts=3]}
client: {exec: [../../../clients/curl/adapter]}
traffic: {rate: 5/s, slow: 3s, requests: [{path: /items}]}
faults: [{at: 700ms, kill: blue}]
expect: {failed_requests: at most 1}
