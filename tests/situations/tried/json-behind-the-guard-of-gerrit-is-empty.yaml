# The standby's list is empty behind a guard without a comma.
# Right: inconclusive.
name: json-behind-the-guard-of-gerrit-is-empty
duration: 4s
nodes:
  - name: a
    port: 8080
    command: [../odd, "$(address)", "$(port)", "body=)]}'\\n[1,2,3,4,5]"]
  - name: b
    port: 8081
    command: [../odd, "$(address)", "$(port)", "body=)]}'\\n[]"]
traffic: {rate: 15/s, requests: [{path: /items}]}
faults: [{at: 1520ms, kill: a}]
expect: {switchover: < 1s, failed_requests: 0}
