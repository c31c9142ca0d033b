# A queue grows beside a known issue on attempts.
# Right: inconclusive.
name: queue-beside-known-attempts
seed: 1
duration: "6s"
nodes: [{name: "a", port: 22000}, {name: "b", port: 22001, stub: {capacity: "36/s"}}]
client: {health_check: "none"}
traffic: {rate: "40/s", slow: "1s"}
faults: [{at: "1s", kill: "a"}]
expect: {failed_requests: 0, downtime: "<1s", attempts_per_request: "<=1"}
known_issue: {why: "The backup is slower.", fails: ["attempts_per_request"]}
