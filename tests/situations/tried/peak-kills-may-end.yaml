# The peak kills a server that may end, and the other takes over.
# Right: pass.
name: peak-kills-may-end
duration: 5s
nodes:
  - {name: a, command: [../server, $(address), $(port), bears=50], may_end: true}
  - {name: b, command: [../server, $(address), $(port)]}
traffic: {rate: [20/s, {at: 1s, rate: 80/s}], requests: [{path: /items}]}
expect: {failed_requests: 0}
