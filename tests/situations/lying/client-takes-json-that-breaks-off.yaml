# A program takes the standby's JSON for good, which lacks its end.
# Right: fail.
name: client-takes-json-that-breaks-off
duration: 2s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", miscounts=3]}
client: {exec: [/usr/bin/python3, ../../../clients/python/adapter.py]}
traffic: {rate: 20/s, slow: 3s, requests: [{path: /items}]}
faults: [{at: 525ms, kill: blue}]
expect: {failed_requests: 0}
