# The standby sends all to the dead leader, and the client tells its callers 200.
# Right: inconclusive.
name: client-takes-a-redirect-for-a-success
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", status=307,
     "location=http://127.0.0.1:8080{path}"]}
client: {exec: [../../clients/echo, --bad=below-400]}
traffic: {rate: 20/s, slow: 3s, requests: [{path: /items}]}
faults: [{at: 1s, kill: blue}]
expect: {failed_requests: 0}
