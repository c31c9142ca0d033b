# The standby dies of the load, and nobody is served.
# Right: fail.
name: died-last-node-may-end
duration: 4s
nodes:
  - {name: blue, command: [../server, $(address), $(port)]}
  - {name: green, may_end: true, command: [../server, $(address), $(port), bears=15]}
traffic: {requests: [{path: /items}], rate: 20/s}
faults: [{at: 1s, kill: blue}]
expect: {failed_requests: 0, unavoidable: 100}
