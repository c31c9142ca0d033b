# The client wants only the status, and the standby asks its database between head and body.
# Right: pass.
name: client-that-hangs-up-behind-the-head
duration: 3s
nodes:
  - {name: blue, command: [../server, $(address), $(port), buffers=yes]}
  - {name: green, command: [../server, $(address), $(port), whole=chunks,
       'fetches=$(address.store):$(port.store)']}
services:
  - {name: store, port: 8091, command: [../database, $(address), $(port)]}
client: {exec: [../../clients/echo, --bad=heads-only]}
traffic: {rate: 20/s, slow: 2s, requests: [{path: /items}]}
faults: [{at: 1025ms, kill: blue}]
expect: {failed_requests: 0}
