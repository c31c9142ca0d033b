# An application keeps its connection to the old database for good, and a switchover is bounded.
# Right: inconclusive.
name: name-pool-stays-own-health-checks-switchover
duration: 5s
names: {db.local: old}
nodes:
  - {name: app, command: [../application, "$(address)", "$(port)", "db.local:8080", pools]}
  - {name: old, command: [../database, "$(address)", "$(port)", forks]}
  - {name: new, command: [../database, "$(address)", "$(port)", forks]}
traffic: {rate: 20/s, requests: [{path: /}]}
faults: [{at: 1s, name: db.local, to: new}]
expect: {switchover: < 1s, failed_requests: 0}
