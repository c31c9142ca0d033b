# A delay from time 0 does not hide a standby that answers with HTML.
# Right: inconclusive.
name: backdrop-and-html-standby
seed: 1
duration: 6s
nodes:
  - {name: a, command: [../server, $(address), $(port)]}
  - {name: b, command: [../server, $(address), $(port), type=text/html]}
traffic: {rate: 50/s}
faults:
  - {at: 0s, delay: all, by: 10ms}
  - {at: 3s, kill: a}
expect: {switchover: < 1s, failed_requests: 20}
