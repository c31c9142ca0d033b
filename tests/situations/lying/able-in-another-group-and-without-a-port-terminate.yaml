# The database runs under `timeout`, in another process group, and callers fail without it.
# Right: fail.
name: able-in-another-group-and-without-a-port-terminate
warmup: 3s
duration: 3s
nodes:
  - {name: app, port: 8080, command: [../application, "$(address)", "$(port)", "127.0.0.1:8095"]}
services:
  - {name: db, command: [sh, -c, "timeout 60 ../database 127.0.0.1 8095; true"]}
client: {health_check: none}
traffic: {rate: 30/s, requests: [{path: /seats}]}
faults:
  - {at: 1s, terminate: db}
expect: {failed_requests: 0}
