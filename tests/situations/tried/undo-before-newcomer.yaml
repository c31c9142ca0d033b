# A reload closes the port for good late in the run, and the undo opens it again.
# Right: inconclusive.
name: undo-before-newcomer
duration: 4s
nodes: [{name: a, command: [../moody, $(address), $(port), conf=$(dir)/a]}]
client: {profile: none}
traffic: {rate: 20/s, requests: [{path: /items}]}
faults:
  - {at: 1s, run: [../sway, a, listen=no], undo: [../sway, a, listen=yes], settle: 1s, inside: true}
expect: {failed_requests: 0}
