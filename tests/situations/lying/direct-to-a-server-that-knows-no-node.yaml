# The URL leads to a server of its own, whose answers are right, so nobody notices that all nodes die.
# Right: inconclusive.
name: direct-to-a-server-that-knows-no-node
duration: 3s
services:
  - {name: front, port: 8090, command: [../server, "$(address)", "$(port)"]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{path: /items, right: {has: items}}]}
faults: [{at: 1s, kill: all}]
expect: {failed_requests: 0, downtime: < 1s}
