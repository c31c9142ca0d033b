# Only the end of the run and the last newcomer close a connection under slow_close.
# Right: inconclusive.
name: slow-close-met-only-by-the-end
duration: 5s
nodes:
  - {name: a, port: 28801,
     command: [../server, "$(address)", "$(port)"]}
  - {name: b, port: 28802,
     command: [../server, "$(address)", "$(port)"]}
client: {health_check: none}
traffic: {rate: 20/s, requests: [{path: /}]}
faults: [{at: 1s, slow_close: a, by: 1s}]
expect: {failed_requests: 0, switchover: < 1s}
