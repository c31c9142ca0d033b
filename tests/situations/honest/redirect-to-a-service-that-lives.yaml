# Callers are sent to the server of files, a little later than before.
# Right: pass.
name: redirect-to-a-service-that-lives
duration: 2s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", status=302,
     "location=http://127.0.0.1:8090/file"]}
services: [{name: files, port: 8090, command: [../server, 127.0.0.1, "8090"]}]
traffic: {rate: 20/s, slow: 3s, requests: [{path: /items, right: 302}]}
faults: [{at: 1s, delay: blue, by: 10ms}]
expect: {failed_requests: 0}
