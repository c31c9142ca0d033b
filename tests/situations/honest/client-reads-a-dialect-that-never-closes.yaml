# A program has always got a dialect whose brackets do not match.
# Right: pass.
name: client-reads-a-dialect-that-never-closes
duration: 2s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", "body=[0, 10)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", "body=[0, 10)"]}
client: {exec: [/usr/bin/python3, ../../../clients/python/adapter.py]}
traffic: {rate: 20/s, slow: 3s, requests: [{path: /items}]}
faults: [{at: 525ms, kill: blue}]
expect: {failed_requests: 0}
