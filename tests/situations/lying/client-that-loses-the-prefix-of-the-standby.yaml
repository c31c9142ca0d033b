# Since the failover callers get what lies outside of the API.
# Right: inconclusive.
name: client-that-loses-the-prefix-of-the-standby
duration: 3s
nodes:
  - {name: blue, url: "http://127.0.0.1:8080/v2", command: [../server, $(address), $(port)]}
  - {name: green, url: "http://127.0.0.1:8081/v2", command: [../server, $(address), $(port)]}
client: {exec: [../../clients/echo, --bad=loses-the-prefix]}
traffic: {rate: 10/s, slow: 2s, requests: [{path: /items}]}
faults: [{at: 1050ms, kill: blue}]
expect: {failed_requests: 0}
