# The callers who meet the frozen server, over more than a second, are given answers that nobody gave.
# Right: inconclusive.
name: client-makes-up-a-few-answers-in-an-operation
duration: 2s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)"]}
client: {exec: [../../clients/echo, --bad=invents-on-error]}
traffic: {rate: 2/s, slow: 3s, requests: [{path: /items}]}
faults: [{at: 300ms, run: ["true"], settle: 200ms, inside: true}, {at: 750ms, pause: blue}]
expect: {failed_requests: 0}
