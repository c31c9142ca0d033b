# One caller needs a second connection, which nobody accepts, and gives up after all others were served.
# Right: inconclusive.
name: full-server-whose-one-newcomer-ends-last
warmup: 0s
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", fills=silently]}
client: {profile: none, attempt_timeout: 2s}
traffic: {rate: 10/s, requests: [{path: /items}]}
faults: [{at: 1550ms, for: 200ms, pause: blue}]
expect: {downtime: 1s}
