# One export broke off before the fault, and all do at the standby.
# Right: fail.
name: rare-entry-whose-only-answer-before-the-fault-broke-off
duration: 5s
seed: 3
warmup: 0s
nodes:
  - name: a
    port: 8080
    command: [../scripted, "$(address)", "$(port)",
      "if r.path == '/export' and next(counts[7]) == 1: r.status, r.out = 200, ITEMS[:40]"]
  - name: b
    port: 8081
    command: [../scripted, "$(address)", "$(port)", "if r.path == '/export': r.status, r.out = 200, ITEMS[:40]"]
traffic: {rate: 20/s, requests: [{path: /items, weight: 9}, {path: /export}]}
faults: [{at: 520ms, kill: a}]
expect: {switchover: < 1s, failed_requests: 0}
