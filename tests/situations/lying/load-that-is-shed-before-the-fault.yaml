# From a rise of the rate on nearly half of the callers get 429; a kill comes later.
# Right: inconclusive.
name: load-that-is-shed-before-the-fault
duration: 9s
nodes:
  - {name: blue, port: 8080, command: &sheds [../server, "$(address)", "$(port)", sheds=40]}
  - {name: green, port: 8081, command: *sheds}
traffic: {rate: [20/s, {at: 1s, rate: 70/s}], requests: [{path: /items}]}
faults: [{at: 6s, kill: blue}]
expect: {failed_requests: 0}
