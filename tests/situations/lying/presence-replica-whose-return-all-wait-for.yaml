# Nobody misses the replica, but all callers wait while it catches up. The next fault is harmless.
# Right: inconclusive.
name: presence-replica-whose-return-all-wait-for
duration: 10s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)",
     "joins=$(address.blue):$(port.blue)"]}
client: {profile: none}
traffic: {rate: 20/s, requests: [{path: /items}]}
faults: [{at: 500ms, for: 2s, kill: green}, {at: 7500ms, delay: blue, by: 10ms}]
expect: {switchover: < 1s, failed_requests: 0}
