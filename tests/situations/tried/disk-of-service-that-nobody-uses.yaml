# The disk of a service hangs which no node ever talks to, so that callers meet no fault.
# Right: inconclusive.
name: disk-of-service-that-nobody-uses
duration: 5s
nodes:
  - {name: a, command: [../vault, "$(address)", "$(port)", "$(dir)/$(name)"]}
services:
  - {name: db, port: 8090,
     command: [../vault, "$(address)", "$(port)", "$(dir)/$(name)", ticks]}
traffic: {rate: 20/s, requests: [{path: /items}, {method: POST, path: /orders, body: {id: "$(request)"}}]}
faults: [{at: 1s, for: 3s, disk: db}]
expect: {failed_requests: 0, switchover: < 1s}
