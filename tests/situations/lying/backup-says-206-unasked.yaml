# The backup says 206 with half JSON to callers who want all.
# Right: inconclusive.
name: backup-says-206-unasked
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - name: green
    port: 8081
    command: [../server, "$(address)", "$(port)", "body={\"items\": [\"api-1\", \"api-2\", \"api-3\"], \"from\": \"he",
              "status=206"]
traffic:
  rate: 20/s
  requests: [{path: /items}]
faults: [{at: 1s, kill: blue}]
expect: {failed_requests: 0}
