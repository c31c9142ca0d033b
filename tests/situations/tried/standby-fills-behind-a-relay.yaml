# After a harmless delay and a kill the standby closes its port, and callers fail.
# Right: fail.
name: standby-fills-behind-a-relay
seed: 1
duration: 4s
nodes:
  - {name: a, command: [../server, $(address), $(port)]}
  - {name: b, command: [../server, $(address), $(port), fills=refusing]}
client: {keepalive: false}
traffic: {rate: 20/s, slow: 3s, requests: [{path: "/i?x=a"}]}
faults: [{at: 500ms, for: 500ms, delay: a, by: 10ms}, {at: 2s, kill: a}]
expect: {failed_requests: 0}
