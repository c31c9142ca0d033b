# The node serves on after its signal until the traffic ends.
# Right: inconclusive.
name: able-drains-to-the-end
duration: 4s
nodes:
  - {name: blue, command: [../server, $(address), $(port), drains=4]}
  - {name: green, command: [../server, $(address), $(port), status=500]}
traffic: {requests: [{path: /items}], rate: 20/s}
faults: [{at: 1s, terminate: blue}]
expect: {failed_requests: 0}
