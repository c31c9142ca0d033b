# The JSON of a 404 that is right breaks off at the backup.
# Right: fail.
name: half-json-of-a-right-404
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", "status=404"]}
  - name: green
    port: 8081
    command: [../server, "$(address)", "$(port)", "body={\"items\": [\"api-1\", \"api-2\", \"api-3\"], \"from\": \"he",
              "status=404"]
traffic:
  rate: 20/s
  requests: [{path: /items, right: 404}]
faults: [{at: 1s, kill: blue}]
expect: {failed_requests: 0}
