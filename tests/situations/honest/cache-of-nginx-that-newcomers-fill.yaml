# An operation does no harm, and some new copies of nginx are fetched for newcomers, whom no node tells of.
# Right: pass.
name: cache-of-nginx-that-newcomers-fill
requires: [nginx]
duration: 6s
nodes:
  - {name: a, command: [../scripted, $(address), $(port)]}
services:
  - {name: nginx, port: 8090, command: [../hoarder, $(dir), $(port), "$(address.a):$(port.a)", 1s]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{path: /price}]}
faults:
  - {at: 3s, run: [sh, -c, 'sleep 5'], settle: 2s, inside: true}
expect: {downtime: < 1s}
