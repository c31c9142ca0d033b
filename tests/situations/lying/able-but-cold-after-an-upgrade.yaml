# The new version answers right, and takes 800 ms for it. That is no dark time.
# Right: fail.
name: able-but-cold-after-an-upgrade
duration: 6s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
traffic: {rate: 10/s, requests: [{path: /items}]}
faults:
  - {at: 500ms, upgrade: blue, each: 1s, to: {command: [../server, "$(address)", "$(port)", cold=0.8]}}
expect: {slow_requests: 0, unavoidable: at most 100}
