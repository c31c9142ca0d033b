# Since its restart the node that is left fails the first GET of the mix for good, and serves all others.
# Right: inconclusive.
name: dark-to-the-end-for-one-path-while-the-last-caller-is-served
duration: 5s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", withholds=/orders]}
client: {health_check: none, eject_after: 1000}
traffic: {rate: 20/s, slow: 1s, requests: [{path: /orders}, {path: /items, weight: 9}]}
faults: [{at: 300ms, restart: green}, {at: 2500ms, kill: blue}]
expect: {failed_requests: 0, success_ratio: ">= 80%"}
