# One poll in three gets a job, and the others 204. The standby never has a job.
# Right: inconclusive.
name: status-204-for-all-where-some-had-content
duration: 4s
nodes:
  - name: blue
    command: [../server, $(address), $(port), buffers=yes, queues=3]
  - name: green
    command: [../server, $(address), $(port), buffers=yes, queues=9999]
traffic: {rate: 30/s, requests: [{path: /items}]}
faults: [{at: 1010ms, kill: blue}]
expect: {switchover: < 1s, failed_requests: 0}
