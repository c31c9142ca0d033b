# Callers give up a long poll, which is the first GET.
# Right: pass.
name: newcomer-whose-long-poll-is-given-up
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)"]}
traffic:
  rate: 20/s
  cancel: {ratio: 100%, after: 300ms}
  requests: [{path: "/long?for=3"}, {path: /items, weight: 5}]
faults: [{at: 1s, kill: blue}]
expect: {failed_requests: 0, cancelled: at most 30}
