# Both nodes give whole JSON with line breaks and accents to the adapter for curl.
# Right: pass.
name: client-of-curl-takes-json-of-several-lines
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", "body=[\"été\",\n\"é\"]"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", "body=[\"été\",\n\"é\"]"]}
client: {exec: [../../../clients/curl/adapter]}
traffic: {rate: 5/s, slow: 3s, requests: [{path: /items}]}
faults: [{at: 700ms, kill: blue}]
expect: {failed_requests: at most 1}
