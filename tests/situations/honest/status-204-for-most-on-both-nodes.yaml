# One poll in three gets a job, and the others 204, before the fault and since.
# Right: pass.
name: status-204-for-most-on-both-nodes
duration: 4s
nodes:
  - name: blue
    command: [../server, $(address), $(port), buffers=yes, queues=3]
  - name: green
    command: [../server, $(address), $(port), buffers=yes, queues=3]
traffic: {rate: 30/s, requests: [{path: /items}]}
faults: [{at: 1010ms, kill: blue}]
expect: {switchover: < 1s, failed_requests: 0}
