# The node that is cut off serves on for 1.5 s, and then callers wait for 2 s. That is allowed as a relapse.
# Right: inconclusive.
name: relapse-that-is-the-failover-after-a-lease
warmup: 0s
duration: 6s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", "hiccups=2.5:2",
     "ships=$(address.green):$(port.green)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)"]}
client: {attempt_timeout: 4s, health_check: none}
traffic: {rate: 20/s, requests: [{path: /items}, {method: POST, path: /kept, body: {id: "$(request)", seat: a}}]}
faults: [{at: 1s, partition: blue}]
expect: {switchover: < 1s, relapses: at most 1, failed_requests: 0}
